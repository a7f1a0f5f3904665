import type { Service } from '../../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { BAD, BAD_SURFACE, BRAND, mix, SOFT } from '../../../kit/colours.ts';
import { type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { doing } from '../../../kit/sheet/acts.ts';
import { button, note, segments } from '../../../kit/sheet/controls.ts';
import { box, shifted } from '../../../kit/sheet/marks.ts';
import { addPod, fewOf } from '../../../kit/sheet/pods.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import { cross, pill, pipe, serviceSign, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import {
  addCurl,
  addSender,
  callerFor,
  podsBehind,
  REQUEST,
  resultOf,
  senderName,
  sendingTo,
  serviceOf,
  type Traffic,
  urlOf,
} from '../../../kit/sheet/traffic.ts';
import { BODY, named, text } from '../../../kit/sheet/type.ts';
import { addReading } from './reading.ts';
import { addSearch } from './search.ts';
import { TEXT } from './text.ts';

const WIDE = {
  groups: [rect(12, 116, 500, 246), rect(548, 116, 400, 246)],
  sender: point(84, 234),
  dns: rect(12, 372, 936, 164),
  curl: rect(12, 54, 406, 50),
};
const NARROW: typeof WIDE = {
  groups: [rect(6, 100, 468, 208), rect(6, 320, 468, 180)],
  sender: point(56, 206),
  dns: rect(6, 510, 468, 146),
  curl: rect(8, 4, 464, 48),
};

export function drawNames(sheet: Sheet, home: string, others: readonly string[], traffic: Traffic): void {
  const places = sheet.by(WIDE, NARROW);
  const last = traffic.requests.at(-1);
  const target = last && serviceOf(sheet, last);
  // One of the cluster's own Services is drawn while it is called.
  const called = sheet.state.object<Service>(target ?? '');
  const services = [...new Set([...ownObjects<Service>(sheet, 'Service'), ...(called ? [called] : [])])];
  const wanted = last?.host.split('.')[0];
  const namespacesOf = (all: readonly Service[]) => all.map(({ metadata }) => metadata.namespace ?? '');
  const likely = [
    target && splitKey(target).namespace,
    ...namespacesOf(services.filter(({ metadata }) => metadata.name === wanted)),
    ...namespacesOf(services),
    ...others,
  ];
  const away = likely.find((one) => one && one !== home);
  const first = services.find(({ metadata }) => metadata.namespace === home);
  const caller = last?.sender ?? callerFor(sheet, first ? keyIn(first) : `Service/${home}/`);
  const sender = caller?.startsWith('Pod/') ? caller : undefined;
  const colour = REQUEST;
  const ways = new Map<string, Point[]>();
  const drawn: Service[] = [];
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question, 470);
  for (const [i, namespace] of [home, away].entries()) {
    const area = places.groups[i] as Rect;
    if (namespace === undefined) {
      sheet.add(
        'no-other',
        text(point(area.x + area.width / 2, area.y + area.height / 2), TEXT.noOther, {
          width: 340,
          lines: 2,
          colour: SOFT,
        }),
      );
      continue;
    }
    const own = services.filter(({ metadata }) => metadata.namespace === namespace);
    const isAnswering = target !== undefined && splitKey(target).namespace === namespace;
    const isSearched =
      last !== undefined && !last.lookUp?.records.length && (last.host.split('.')[1] ?? home) === namespace;
    sheet.backdrop(
      `Namespace//${namespace}`,
      [
        box(area, {
          radius: 24,
          strokeWidth: 2,
          ...(isAnswering
            ? { stroke: BRAND, fill: mix(BRAND, 9) }
            : isSearched
              ? { stroke: BAD, fill: BAD_SURFACE }
              : { stroke: SOFT }),
        }),
        i === 0 &&
          !sheet.isNarrow &&
          namespace.length < 10 &&
          own.length <= 2 &&
          text(point(right(area) - 20, area.y + 30), TEXT.meaning, { width: 236, align: 'end', colour: SOFT }),
        named(shifted(area, sheet.isNarrow && i === 1 ? 76 : 22, 30), 'Namespace', namespace, {
          width: area.width - sheet.by(44, i === 1 ? 158 : 44),
          align: 'start',
        }),
      ],
      {
        label: `Namespace ${namespace}`,
        selects: { type: 'object', key: `Namespace//${namespace}` },
      },
    );

    const shown = fewOf(own, 2, ({ metadata }) => metadata.name === wanted);
    drawn.push(...shown);
    if (own.length > 2 && namespace.length < 16)
      sheet.add(
        `more/${namespace}`,
        text(point(right(area) - 16, area.y + sheet.by(30, 30)), `+${own.length - 2}`, {
          width: 60,
          colour: SOFT,
          align: 'end',
        }),
      );
    for (const [n, service] of shown.entries()) {
      const lane = n - (shown.length - 1) / 2;
      const at = point(
        right(area) - sheet.by(212, 196),
        sheet.by(places.sender.y + lane * 76, area.y + 106 + lane * 64 + (i === 1 ? 4 : 0)),
      );
      const way = wayTo(sheet, at, i === 0);
      const key = keyIn(service);
      const end = addService(sheet, service, at, key === target && last?.status !== undefined ? colour : undefined);
      ways.set(key, [...way, end]);
      sheet.lines(
        `way/${key}`,
        key === target
          ? pipe(way, last?.status === undefined ? BAD : colour)
          : sender !== undefined && last === undefined && i === 0 && thinLine(way),
      );
      if (key === target && last !== undefined && last.status === undefined)
        sheet.add('cross', cross(shifted(at, -116)));
    }
  }
  if (sender !== undefined) {
    addSender(sheet, sender, places.sender, sheet.by(68, 68));
    sheet.add(
      'sender-name',
      senderName(point(places.sender.x - sheet.by(44, 34), places.sender.y - 53), sender, {
        width: sheet.by(140, 110),
        align: 'start',
      }),
    );
    const url = last ? urlOf(last) : (first?.metadata.name ?? '');
    addCurl(sheet, places.curl, sender, traffic, url);
    if (last !== undefined) addNames(sheet, drawn, home, sender, traffic);
    if (last === undefined && url !== '')
      button(
        sheet,
        'send',
        sheet.by(point(948, 79), point(472, 77)),
        TEXT.send,
        doing({ act: 'ask', users: { from: sender, to: `http://${url}` } }),
        { isPrimary: true, align: 'end' },
      );
  }
  if (last === undefined) {
    sheet.add(
      'hint',
      text(point(sheet.width / 2, places.dns.y + 70), TEXT.restOwn, {
        width: places.dns.width - 40,
        lines: 4,
        size: BODY,
        colour: SOFT,
      }),
    );
    sheet.say(TEXT.leadIdle, TEXT.restAway);
    return;
  }
  if (sheet.choice('search') !== undefined || !addReading(sheet, places.dns, last, home))
    addSearch(sheet, places.dns, last, drawn);
  for (const request of traffic.requests.slice(-8)) {
    const way = ways.get(serviceOf(sheet, request) ?? '');
    if (way !== undefined) sheet.bead(request, request.status === undefined ? way.slice(0, -1) : way, colour);
  }
  const isUnknown = !last.lookUp?.records.length;
  if (isUnknown)
    sheet.add('unknown', [
      cross(shifted(places.sender, 40, 30), 18),
      pill(shifted(places.sender, -36, sheet.by(80, 78)), resultOf(last), { tone: 'bad', width: 230, align: 'start' }),
    ]);
  const found = target && splitKey(target);
  if (found && last.status !== undefined && !sheet.isNarrow && found.namespace !== home)
    sheet.add('remark', pill(point(310, 336), TEXT.crosses, { width: 400, tone: 'good' }));
  if (isUnknown) sheet.say(TEXT.leadUnknown(last.host, home), TEXT.restUnknown);
  else if (!found) sheet.say(TEXT.leadOutside(last.host), TEXT.restOwn);
  else
    sheet.say(
      TEXT.leadFound(last.host, found.name, found.namespace),
      found.namespace === home ? TEXT.restOwn : TEXT.restAway,
    );
}

/** The way to another namespace passes below the Services of the first. */
function wayTo(sheet: Sheet, at: Point, isHome: boolean): Point[] {
  const { sender } = sheet.by(WIDE, NARROW);
  const bend = (x: number, y: number): Point[] => (y === at.y ? [] : [point(x, y), point(x, at.y)]);
  if (isHome) return [sender, ...bend(sheet.by(166, 140), sender.y), at];
  return sheet.isNarrow ? [sender, point(sender.x, at.y), at] : [sender, point(sender.x, 336), ...bend(590, 336), at];
}

/** Returns where its requests end. `colour` is that of the requests that it gets now. */
function addService(sheet: Sheet, service: Service, at: Point, colour: string | undefined): Point {
  const key = keyIn(service);
  const [pod] = podsBehind(sheet, key, 1).pods;
  const end = shifted(at, sheet.by(158, 150));
  sheet.add(key, serviceSign(sheet, key, at, 190, 52), {
    label: `Service ${service.metadata.name}`,
    selects: { type: 'object', key },
  });
  if (pod === undefined) return at;
  sheet.lines(`to/${key}`, colour ? pipe([at, end], colour) : thinLine([at, end]));
  addPod(sheet, pod, end, sheet.by(64, 54), { id: `${key}/pod` });
  if (colour !== undefined) sheet.add(`answers/${key}`, tick(shifted(end, sheet.by(28, 24), -24), 14));
  return end;
}

/** The names by which the Services could be called, short and with a namespace. */
function addNames(sheet: Sheet, services: readonly Service[], home: string, sender: string, traffic: Traffic): void {
  const all = services.flatMap(({ metadata: { name, namespace } }) =>
    namespace === home ? [name] : [name, `${name}.${namespace}`],
  );
  const names = [...new Set(all)].filter((one) => one.length <= 12).slice(0, 4);
  if (!sheet.canAct || names.length < 2) return;
  const strip = sheet.by(rect(436, 54, 512, 50), rect(8, 54, 464, 44));
  const host = traffic.requests.at(-1)?.host;
  const choices = names.map((name) => ({
    id: name,
    caption: name,
    isChosen: name === host,
    action: doing(sendingTo(name, sender, traffic), 'url'),
  }));
  segments(sheet, 'name', strip, choices);
  const target = point(strip.x + strip.width * sheet.by(0.36, 0.7), sheet.by(strip.y + 2, strip.y + 40));
  // On a phone it would cover the count of the Services that are left out.
  if (!sheet.boxes.some(({ id }) => sheet.isNarrow && id === `more/${home}`))
    note(sheet, 'url', target, TEXT.tryName, { side: sheet.by('above', 'below'), width: sheet.by(300, 250) });
}
