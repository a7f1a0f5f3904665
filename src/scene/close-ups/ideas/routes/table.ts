import type { HTTPRoute } from '../../../../model/api/gateway.ts';
import { matchText } from '../../../../model/network/gateways.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { RouteRule } from '../../../../model/pictures/network.ts';
import { countEndpoints } from '../../../../model/traffic/requests.ts';
import { BAD, BRAND, INK, mix, OUTLINE, pipeOf, SOFT, SURFACE } from '../../../kit/colours.ts';
import { textWidth } from '../../../kit/drawing/measure.ts';
import { bottom, centre, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Colour } from '../../../kit/scene.ts';
import { TRAY } from '../../../kit/sheet/colours.ts';
import { box, curve, shifted } from '../../../kit/sheet/marks.ts';
import { reworded } from '../../../kit/sheet/own-words.ts';
import { addPod, fewOf } from '../../../kit/sheet/pods.ts';
import { cross, pill, pipe, serviceSign, thinLine, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { podsBehind, REQUEST } from '../../../kit/sheet/traffic.ts';
import { BODY, captioned, SMALL, TITLE, text } from '../../../kit/sheet/type.ts';
import { roomAround } from '../../../kit/staging.ts';
import { comparison, nearMissOf } from './comparison.ts';
import { missingPortOf, type Site } from './site.ts';
import { TEXT } from './text.ts';
import { addWeights } from './weights.ts';

/** A figure keeps no room for the rules that a reader might add. */
const isCompact = ({ focus }: Sheet, { rules }: Site): boolean =>
  roomAround(focus).isCompact === true && rules.length === 1;

export const proxyArea = (sheet: Sheet, site: Site): Rect =>
  isCompact(sheet, site)
    ? sheet.by(rect(216, 112, 384, 232), rect(8, 176, 464, 186))
    : sheet.by(rect(216, 100, 384, 424), rect(8, 176, 464, 292));

/** From the proxy's edge to a Service, and to each of its pods that is drawn, by key. */
export type Exits = ReadonlyMap<string, readonly Point[]>;

const colourOfService = (sheet: Sheet, service: string | undefined): Colour => sheet.apps.of(service)?.colour ?? BRAND;

/** A prefix is written as it is. Other kinds of match say what they are. */
function wordsOf({ match }: RouteRule): string {
  const { path = { type: 'PathPrefix', value: '/' }, ...rest } = match;
  const others = matchText({ ...rest, path: { type: 'Exact', value: '' } });
  const value = path.value.replace(/^\(\?i:(.*)\)\.\*$|^\\Q(.*)\\E\.\*$/, '$1$2');
  return `${path.type === 'Exact' ? '= ' : path.type === 'PathPrefix' ? '' : '~ '}${value} ${others}`.trim();
}

/** `door` is where requests enter the rule that wins. */
export function addTable(sheet: Sheet, site: Site): { exits: Exits; door?: Point } {
  const { object, proxy, isFollowed, gateway } = site;
  const area = proxyArea(sheet, site);
  const own = keyIn(object);
  const ours = site.rules.filter(({ source, verdict }) => source === own || verdict === 'wins');
  const rules = fewOf(ours, 3, ({ verdict }) => verdict === 'wins');
  const title = gateway === undefined ? TEXT.controller(proxy !== undefined) : TEXT.gateway(proxy !== undefined);
  // Where the only rule matches, what is left to explain is how it divides.
  const split =
    isCompact(sheet, site) && rules.find(({ verdict, backends }) => verdict === 'wins' && backends.length === 2);
  const job = split
    ? TEXT.divides
    : isFollowed
      ? TEXT.follows
      : proxy
        ? TEXT.ignores(object.kind)
        : TEXT.nobody(object.kind);
  const more = ours.length - rules.length;
  sheet.add(
    'proxy',
    [
      box(area, {
        radius: 30,
        fill: proxy ? TRAY : SURFACE,
        stroke: proxy ? INK : SOFT,
        isDashed: !proxy,
      }),
      captioned(point(centre(area).x, area.y + 38), title, job, {
        width: area.width - 24,
        size: TITLE,
        colour: isFollowed ? INK : BAD,
      }),
      more > 0 && text(point(centre(area).x, bottom(area) - 14), TEXT.more(more), { width: 300, colour: SOFT }),
    ],
    { label: `${title}: ${job}`, selects: { type: 'object', key: proxy ? keyIn(proxy) : own } },
  );
  const slots = isCompact(sheet, site) ? 1 : Math.max(2, rules.length);
  const pitch = (area.height - 76 - (more > 0 ? 24 : 8)) / slots;
  const height = Math.min(sheet.by(136, 88), pitch - 8);
  const rows = rules.map((_, i) =>
    rect(
      area.x + 14,
      area.y + 76 + pitch * (i + (slots - rules.length) / 2) + (pitch - height) / 2,
      area.width - 28,
      height,
    ),
  );
  if (split) addWeights(sheet, split, rows[0] as Rect);
  else for (const [i, rule] of rules.entries()) addRule(sheet, site, rule, rows[i] as Rect, i);
  const winner = rules.find(({ verdict }) => verdict === 'wins');
  const all = [...new Set(rules.flatMap(({ backends }) => backends.map(({ service }) => service)))];
  const services = fewOf(all, sheet.by(3, 2), (key) => winner?.backends.some(({ service }) => service === key));
  const row = winner && rows[rules.indexOf(winner)];
  const door = row && !sheet.isNarrow ? point(area.x, centre(row).y) : undefined;
  const podSize = services.some((service) => countEndpoints(sheet.state, service).ready === 3) ? 40 : 58;
  const exits = new Map<string, readonly Point[]>();
  for (const [i, service] of services.entries()) {
    const lane = i - (services.length - 1) / 2;
    const at = sheet.by(
      point(770, centre(area).y + 30 + lane * (services.length > 2 ? 146 : 190)),
      point(240 + lane * 236, bottom(area) + 88),
    );
    for (const [n, rule] of rules.entries()) {
      const weight = rule.backends.find((one) => one.service === service)?.weight;
      if (weight === undefined) continue;
      const from = sheet.by(point(right(area), centre(rows[n] as Rect).y), point(240, bottom(area)));
      const way = curve(from, sheet.by(shifted(at, -84), shifted(at, 0, -20)), sheet.by('across', 'down'));
      const share =
        weight /
        Math.max(
          1,
          rule.backends.reduce((sum, one) => sum + one.weight, 0),
        );
      const isTaken = rule === winner && share > 0 && !isRedirect(site);
      const port = isTaken ? missingPortOf(sheet, site) : undefined;
      const isEmpty = port !== undefined || countEndpoints(sheet.state, service).ready === 0;
      if (port !== undefined)
        sheet.add('no-port', pill(shifted(at, 0, -48), TEXT.noPort(port), { width: 226, tone: 'bad' }));
      // Without a pod to send them to, the proxy answers requests itself.
      if (isTaken && isEmpty && rule.backends.length === 1) sheet.add('no-exit', cross(from, 16), { layer: 'control' });
      sheet.lines(
        `way/${n}/${service}`,
        isTaken && !isEmpty ? pipe(way, REQUEST, rule.backends.length > 1 ? 6 + 30 * share : 18) : thinLine(way),
      );
      if (isTaken && !isEmpty) exits.set(service, way);
      if (rule.backends.length > 1 && rule === (winner ?? rules.find(({ backends }) => backends.length > 1)))
        sheet.add(
          `share/${service}`,
          pill(
            sheet.by(shifted(at, 0, -50), shifted(at, lane < 0 ? -56 : 56, -50)),
            TEXT.percent(Math.round(share * 100)),
            { width: 110, size: sheet.by(TITLE, BODY) },
          ),
        );
    }
    addBackend(sheet, service, at, exits, podSize);
  }
  return { exits, door };
}

export const isRedirect = ({ last }: Site): boolean =>
  last?.status !== undefined && last.status >= 300 && last.status < 400 && last.pod === last.places.at(-1);

function addRule(sheet: Sheet, site: Site, rule: RouteRule, area: Rect, i: number): void {
  const { verdict, host, backends, source } = rule;
  const wins = verdict === 'wins';
  const { y } = centre(area);
  const isWeighed = roomAround(sheet.focus).isCompact === true && backends.length > 1;
  const names = isWeighed
    ? TEXT.weights(backends.map(({ weight }) => weight).join(':'))
    : backends.map(({ service }) => splitKey(service).name).join(' + ');
  const near = nearMissOf(rule, site.last);
  const miss = near && TEXT.nearMiss;
  const remark =
    miss !== undefined
      ? miss
      : verdict === undefined
        ? ''
        : wins && isRedirect(site)
          ? TEXT.redirects
          : TEXT.verdict(
              wins && !site.rules.some((other) => other.verdict === 'matches') ? 'alone' : verdict.replace('-', '_'),
            );
  const left = area.x + 16;
  const half = (area.width - 32) / 2;
  const colour = verdict === undefined || wins ? INK : SOFT;
  const words = `${host}${wordsOf(rule)}`;
  const compared = area.height > 130 && comparison(point(left, area.y + 30), area.width - 24, rule, words, site.last);
  const gap = compared ? 43 : area.height > 100 ? 22 : area.height > 70 ? 18 : 13;
  const room = miss === undefined ? half + 6 : 220;
  const width = 2 * half - Math.min(room, textWidth(remark, { size: SMALL, isBold: true })) - 10;
  // Cut short, a list of names would read as one name.
  const isCounted = backends.length > 1 && textWidth(`→ ${names}`, { size: SMALL }) > width;
  sheet.add(
    `rule/${i}`,
    [
      wins &&
        !sheet.isNarrow &&
        box(rect(area.x - 16, y - 9, area.width + (isRedirect(site) ? 16 : 32), 18), {
          radius: 0,
          fill: pipeOf(REQUEST),
        }),
      box(area, {
        fill: wins ? mix(colourOfService(sheet, backends[0]?.service), 30) : SURFACE,
        stroke: wins ? INK : OUTLINE,
        strokeWidth: wins ? 3.5 : 2,
      }),
      compared ||
        text(point(left, y - gap), words, {
          width: area.width - 70,
          size: area.height > 100 ? 30 : TITLE,
          isMono: true,
          isBold: true,
          isName: true,
          align: 'start',
          colour,
        }),
      text(
        point(left, y + gap),
        `→ ${!isCounted ? names : isWeighed ? backends.map(({ weight }) => weight).join(':') : TEXT.serviceCount(backends.length)}`,
        {
          width,
          size: BODY,
          isName: true,
          align: 'start',
          colour,
        },
      ),
      text(point(right(area) - 14, y + gap), remark, {
        width: room,
        isBold: wins || miss !== undefined,
        align: 'end',
        colour: wins ? INK : miss === undefined ? SOFT : BAD,
      }),
      wins && tick(point(right(area) - (compared ? 22 : 28), compared ? area.y + 4 : y - gap), 14),
    ],
    { label: `${host}${wordsOf(rule)} → ${names} ${remark}`, selects: { type: 'object', key: source } },
  );
}

function addBackend(
  sheet: Sheet,
  service: string,
  at: Point,
  exits: Map<string, readonly Point[]>,
  size: number,
): void {
  const way = exits.get(service);
  const { name } = splitKey(service);
  const exists = sheet.state.object(service) !== undefined;
  const width = roomAround(sheet.focus).isCompact ? 200 : sheet.by(180, 200);
  const isLong = name.includes('-') && textWidth(reworded(name), { size: SMALL, isBold: true }) > width - 24;
  sheet.add(service, serviceSign(sheet, service, at, width, isLong ? 58 : 50, isLong ? 2 : 1), {
    label: `Service ${name}`,
    selects: exists ? { type: 'object', key: service } : undefined,
  });
  const { pods, more } = podsBehind(sheet, service, countEndpoints(sheet.state, service).ready === 3 ? 3 : 2);
  if (countEndpoints(sheet.state, service).ready === 0) {
    const words = pill(shifted(at, sheet.by(30, 0), sheet.by(48, 62)), exists ? TEXT.noPods : TEXT.noService, {
      width: 226,
      tone: 'bad',
    });
    sheet.add(`empty/${service}`, [words, cross(shifted(at, sheet.by(112, 0), sheet.by(0, 32)), sheet.by(18, 13))]);
    return;
  }
  for (const [i, pod] of pods.entries()) {
    const lane = (i - (pods.length - 1) / 2) * (size + (pods.length > 2 ? 4 : 10));
    const place = sheet.by(point(922, at.y + lane), point(at.x + lane, at.y + 70));
    const last = curve(sheet.by(shifted(at, 70), at), place, sheet.by('across', 'down'));
    const isReady = sheet.apps.styleOf(pod).look === 'running';
    sheet.lines(`to/${service}/${i}`, way && isReady ? pipe(last, REQUEST, 12) : thinLine(last));
    addPod(sheet, pod, place, size, { id: `${service}/${keyIn(pod)}` });
    if (way) exits.set(keyIn(pod), [...way, ...last]);
  }
  if (more > 0)
    sheet.add(
      `more/${service}`,
      text(sheet.by(point(852, at.y + 44), point(at.x + 92, at.y + 70)), `+${more}`, {
        width: 54,
        colour: SOFT,
        isName: true,
      }),
    );
}

/** The rule of an HTTPRoute that splits requests between two Services. */
export const splitOf = ({ spec }: HTTPRoute): number =>
  spec.rules?.findIndex(({ backendRefs }) => backendRefs?.length === 2) ?? -1;
