/** Two namespaces side by side, and the Service that a name leads to from a pod in the first. */
import type { Service } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/keys.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { keyOfObject } from '../../apps.ts';
import { BAD, BRAND, GOOD, INK, mix, SOFT } from '../../colours.ts';
import { textWidth } from '../../drawing/measure.ts';
import { type Point, point, type Rect, rect, right } from '../../geometry.ts';
import { doing } from '../kit/acts.ts';
import { CONTROLLER, TRAY } from '../kit/colours.ts';
import { button, note } from '../kit/controls.ts';
import { box, shifted } from '../kit/marks.ts';
import { addPod, fewOf } from '../kit/pods.ts';
import { cross, pill, pipe, serviceSign, thinLine, tick } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { ownObjects } from '../kit/subjects.ts';
import {
  addCurl,
  addSender,
  callerFor,
  podsBehind,
  REQUEST,
  resultOf,
  senderName,
  serviceOf,
  type Traffic,
  urlOf,
} from '../kit/traffic.ts';
import { BODY, named, text } from '../kit/type.ts';
import { TEXT } from './text.ts';

const WIDE = {
  groups: [rect(12, 80, 500, 274), rect(548, 80, 400, 274)],
  sender: point(84, 216),
  dns: rect(12, 368, 936, 164),
  curl: rect(16, 12, 496, 52),
};
const NARROW: typeof WIDE = {
  groups: [rect(6, 100, 468, 208), rect(6, 320, 468, 180)],
  sender: point(56, 206),
  dns: rect(6, 510, 468, 146),
  curl: rect(8, 4, 464, 48),
};
const MOST_NAMES = 4;

/** Each of the two namespaces has a colour, which also marks its part of a name. */
const hueOfPlace = (place: number): string => (place === 0 ? BRAND : CONTROLLER);

function paintOf(place: number, strength: number): { fill: string; stroke: string; strokeWidth: number } {
  const hue = hueOfPlace(place);
  return { fill: mix(hue, strength), stroke: hue, strokeWidth: 2 };
}

export function drawNames(sheet: Sheet, home: string, others: readonly string[], traffic: Traffic): void {
  const places = sheet.by(WIDE, NARROW);
  const last = traffic.requests.at(-1);
  const services = ownObjects<Service>(sheet, 'Service');
  const target = last && serviceOf(sheet, last);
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
  const caller = last?.sender ?? callerFor(sheet, first ? keyOfObject(first) : `Service/${home}/`);
  const sender = caller?.startsWith('Pod/') ? caller : undefined;
  const colour = REQUEST;
  const ways = new Map<string, Point[]>();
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
    sheet.backdrop(
      `Namespace//${namespace}`,
      [
        box(area, { radius: 24, ...paintOf(i, 8), isDashed: true }),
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
    const own = services.filter(({ metadata }) => metadata.namespace === namespace);
    const shown = fewOf(own, 2, ({ metadata }) => metadata.name === wanted);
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
        sheet.by(places.sender.y + lane * 92, area.y + 106 + lane * 64 + (i === 1 ? 4 : 0)),
      );
      const way = wayTo(sheet, at, i === 0);
      const key = keyOfObject(service);
      const end = addService(sheet, service, at, key === target && last?.status !== undefined ? colour : undefined);
      ways.set(key, [...way, end]);
      sheet.lines(
        `way/${key}`,
        key === target
          ? pipe(way, last?.status === undefined ? BAD : colour)
          : sender !== undefined && i === 0 && thinLine(way),
      );
      if (key === target && last !== undefined && last.status === undefined)
        sheet.add('cross', cross(shifted(at, -116)));
    }
  }
  if (sender !== undefined) {
    addSender(sheet, sender, places.sender, sheet.by(84, 68));
    sheet.add(
      'sender-name',
      senderName(point(places.sender.x - sheet.by(44, 34), places.sender.y - sheet.by(66, 53)), sender, {
        width: sheet.by(140, 110),
        align: 'start',
      }),
    );
    const url = last ? urlOf(last) : (first?.metadata.name ?? '');
    addCurl(sheet, places.curl, sender, traffic, url);
    if (last === undefined && url !== '')
      button(
        sheet,
        'send',
        sheet.by(point(948, 38), point(472, 77)),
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
  addSearch(sheet, places.dns, last, [home, away]);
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
  const other = `${wanted}.${away}`;
  if (
    other.length < 18 &&
    other !== last.host &&
    services.some(({ metadata }) => metadata.namespace === away && metadata.name === wanted)
  )
    note(sheet, 'url', sheet.by(point(512, 38), point(300, 48)), TEXT.tryName(other), {
      side: sheet.by('right', 'below'),
      width: sheet.by(210, 400),
      lines: sheet.by(2, 1),
    });
  const found = target && splitKey(target);
  if (found && last.status !== undefined && !sheet.isNarrow && (found.namespace !== home || last.host === wanted))
    sheet.add(
      'remark',
      pill(point(300, 326), found.namespace === home ? TEXT.stays : TEXT.crosses, {
        width: 400,
        colour: found.namespace === home ? INK : GOOD,
        tone: found.namespace === home ? 'plain' : 'good',
      }),
    );
  if (found && last.status !== undefined && !sheet.isNarrow)
    sheet.add(
      'answer',
      pill(point(948, 38), TEXT.answer(found.namespace), {
        ...{ width: 216, align: 'end', isName: true },
        paint: paintOf(Number(found.namespace !== home), 18),
      }),
    );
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
  return sheet.isNarrow ? [sender, point(sender.x, at.y), at] : [sender, point(sender.x, 326), ...bend(590, 326), at];
}

/** Returns where its requests end. `colour` is that of the requests that it gets now. */
function addService(sheet: Sheet, service: Service, at: Point, colour: string | undefined): Point {
  const key = keyOfObject(service);
  const [pod] = podsBehind(sheet, key, 1).pods;
  const end = shifted(at, sheet.by(158, 150));
  sheet.add(key, serviceSign(at, service.metadata.name, 190, 52), {
    label: `Service ${service.metadata.name}`,
    selects: { type: 'object', key },
  });
  if (pod === undefined) return at;
  sheet.lines(`to/${key}`, colour ? pipe([at, end], colour) : thinLine([at, end]));
  addPod(sheet, pod, end, sheet.by(72, 54), { id: `${key}/pod` });
  return end;
}

/** The names that the resolver has tried: what was typed, and what it has added. */
function addSearch(
  sheet: Sheet,
  area: Rect,
  { host, names = [], lookUp }: PastRequest,
  namespaces: readonly (string | undefined)[],
): void {
  const tried = names.slice(0, lookUp?.queries || 1);
  const shown = fewOf(tried, MOST_NAMES, (name) => name === tried.at(-1));
  const style = { size: sheet.by(23, 19), isMono: true, isName: true, align: 'start' } as const;
  const [x, end] = [area.x + sheet.by(290, 46), right(area) - sheet.by(140, 8)];
  sheet.add(
    'search',
    [
      box(area, { radius: 18, fill: TRAY }),
      sheet.isNarrow
        ? text(point(area.x + 14, area.y + 18), TEXT.search, { width: 440, isBold: true, align: 'start' })
        : text(point(area.x + 22, area.y + area.height / 2), TEXT.search, {
            width: 216,
            lines: 4,
            size: 23,
            isBold: true,
            align: 'start',
          }),
      shown.map((name, i) => {
        const y = sheet.by(area.y + area.height / 2 + (i - (shown.length - 1) / 2) * 38, area.y + 46 + i * 27);
        const isFound = name === lookUp?.name;
        const typedWidth = Math.min(end - x, textWidth(host, { ...style, isBold: true }));
        // A try that fails on the way to the right name is no error.
        const isPassed = !isFound && shown.includes(lookUp?.name ?? '');
        const [, before = '', namespace = ''] = /^(.*\.)([^.]+)\.svc\./.exec(name) ?? [];
        const place =
          isFound && textWidth(name, { ...style, isBold: true }) < end - x ? namespaces.indexOf(namespace) : -1;
        return [
          place >= 0 &&
            box(rect(x + textWidth(before, style), y + sheet.by(15, 12), textWidth(namespace, style), 5), {
              fill: hueOfPlace(place),
            }),
          !isPassed && (isFound ? tick : cross)(point(x - 24, y), sheet.by(15, 12)),
          text(point(x, y), host, { ...style, width: end - x, isBold: !isPassed, colour: isPassed ? SOFT : INK }),
          end - x - typedWidth > 60 &&
            text(point(x + typedWidth, y), name.slice(host.length), {
              ...style,
              width: end - x - typedWidth,
              colour: SOFT,
            }),
          !sheet.isNarrow &&
            text(point(right(area) - 18, y), isFound ? TEXT.found : isPassed ? TEXT.next : TEXT.unknown, {
              width: 120,
              isBold: !isPassed,
              align: 'end',
              colour: isFound ? GOOD : isPassed ? SOFT : BAD,
            }),
        ];
      }),
    ],
    { label: `${TEXT.search} ${tried.join(', ')}` },
  );
}
