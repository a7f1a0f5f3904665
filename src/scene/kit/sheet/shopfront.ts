/** What is at stake: the page that an app really answers with, and the customers who get it or do not. */
import english from '../../../languages/en/ideas/shopfront.json';
import type { Pod } from '../../../model/api/generated/types.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { isGood, LATEST } from '../../../model/traffic/served.ts';
import { catalogue } from '../../../words/catalogue.ts';
import { translatedOutput } from '../../../words/output.ts';
import { cellsIn } from '../../../words/writing.ts';
import { optionalOf } from '../cards/users.ts';
import { BAD, BAD_SURFACE, BRAND, GOOD, INK, mix, ON_APP, SOFT, SURFACE } from '../colours.ts';
import { bottom, centre, type Point, point, type Rect, rect } from '../geometry.ts';
import type { Colour } from '../scene.ts';
import { includes } from '../staging.ts';
import { GLYPHS } from './glyphs.ts';
import { box, type Drawing, glyph, ornament, path, shifted } from './marks.ts';
import { nodeName } from './nodes.ts';
import type { Sheet } from './sheet.ts';
import { resultOf } from './traffic.ts';
import { BODY, HUGE, LEADING, SMALL, type TextOptions, TITLE, text, typeSize } from './type.ts';

const TEXT = catalogue('ideas/shopfront', english);

/** The browser loads its page again after this virtual time, so that each answer can be read. */
const RELOADS_MS = 1_500;
const WOOD = '#f3d3a1';

export interface Shopfront {
  /** How many of the latest requests were answered, from 0 to 100. */
  readonly percent: number;
  /** The same, without those that got what the lesson calls the wrong page. */
  readonly pleased: number;
  /** A fault or a harmful change has not reached the requests yet. */
  readonly isOutdated?: boolean;
  /** The names of the Services without which the app is assumed to work. */
  readonly optional: readonly string[];
  /** The newest whose end is known, oldest first. */
  readonly requests: readonly PastRequest[];
  /** The one whose answer the browser shows. */
  readonly shown: PastRequest | undefined;
}

export const isWrongPage = ({ body }: PastRequest, wrongPage: string | undefined): boolean =>
  Boolean(wrongPage && body?.includes(wrongPage));

/** Undefined while nobody sends requests, or it is not known yet how they fare. */
export function shopfrontOf(sheet: Sheet, wrongPage = sheet.focus.staging?.wrongPage): Shopfront | undefined {
  const users = mainUsers(sheet.state.users);
  if (!users?.isAsking || users.served === undefined) return undefined;
  const { percent, isOutdated } = users.served;
  const known = sheet.ask('requests', { users: users.name, most: LATEST });
  // Only the pages themselves tell whether those who are served get the right one.
  if (known === undefined && wrongPage && percent > 0) return undefined;
  const requests = known ?? [];
  const loadedAt = Math.floor((requests.at(-1)?.sentAt ?? 0) / RELOADS_MS) * RELOADS_MS;
  // While time is hurried, the browser would flash between red and white.
  const failed =
    percent === 0 || (percent < 100 && sheet.choice('hurried')) ? requests.findLast((one) => !isGood(one)) : undefined;
  const current = requests.filter((one) => (isGood(one) ? !hasLostPower(sheet, one) : percent < 100));
  const fresh = current.filter((one) => !isGood(one) || !isFromDeletedPod(sheet, one));
  const shown = failed ?? fresh.findLast(({ sentAt }) => sentAt < loadedAt) ?? fresh[0] ?? current.at(-1);
  // Until a new pod has answered, the customers still have the pages of the deleted ones.
  const judged = (fresh.some(isGood) ? fresh : current).filter(isGood);
  const wrong = judged.filter((one) => isWrongPage(one, wrongPage)).length;
  const pleased = wrong === 0 ? percent : Math.floor(percent * (1 - wrong / judged.length));
  return { percent, pleased, isOutdated, optional: optionalOf(users), requests, shown };
}

/** What the shop above a lesson's picture says, with which the faces in the picture must agree. */
export const servedBeside = (sheet: Sheet): number | undefined =>
  includes(sheet.focus, 'shop') ? shopfrontOf(sheet)?.pleased : undefined;

function isFromDeletedPod({ state }: Sheet, { pod = '' }: PastRequest): boolean {
  const metadata = state.object<Pod>(pod)?.metadata;
  return metadata === undefined || metadata.deletionTimestamp !== undefined;
}

/** Whether the node that has answered is dead by now. Its page would look as if it still served. */
const hasLostPower = ({ state }: Sheet, { pod = '' }: PastRequest): boolean =>
  state.machine(state.object<Pod>(pod)?.spec.nodeName ?? '')?.powered === false;

/** `orrery/shop` ends its page with its version and its pod's name. */
const SIGNATURE = / \(version (\S+), pod \S+\)$/;

const bodyOf = (request: PastRequest | undefined): string =>
  request?.body?.replace(/<(style|script)[\s\S]*?(<\/\1>|$)|<[^>]*>?/g, ' ').trim() ?? '';

export function pageOf(request: PastRequest): string {
  const body = bodyOf(request);
  // A node answers only one in a few of the connections that it refuses, and the sign would flicker between the two.
  if (request.failure?.because === 'rejected') return resultOf({ ...request, end: 'refused' });
  if (!isGood(request) || body === '') return resultOf(request);
  return translatedOutput(body.replace(SIGNATURE, '').replace(/\s+/g, ' '));
}

/** In the shop's story, the awning gives away another app that answers in the shop's place. */
const colourOf = ({ apps, focus }: Sheet, request: PastRequest | undefined): Colour =>
  ((includes(focus, 'shop') && apps.of(request?.pod)) || apps.of(request?.service))?.colour ?? BRAND;

/** The answer to a request in two lines, where there is no room for a browser. */
export function addPage(sheet: Sheet, area: Rect, request: PastRequest | undefined): void {
  const page = request ? pageOf(request) : '';
  const colour = request && !isGood(request) ? BAD : INK;
  const style = {
    width: area.width - 52,
    lines: area.height < 50 ? 1 : 2,
    isBold: true,
    isName: true,
    colour,
    align: 'start',
  } as const;
  const y = centre(area).y + 3;
  sheet.add(
    'browser',
    [
      box(area, { radius: 10, fill: SURFACE, stroke: colour }),
      ornament(awning({ ...area, y: area.y - 2, height: 7 }, colour === BAD ? BAD : colourOf(sheet, request))),
      glyph(point(area.x + 23, y), colour === BAD ? GLYPHS.ban : GLYPHS.globe, 26, colour),
      text(point(area.x + 44, y), page, style),
    ],
    { label: TEXT.browser(page) },
  );
}

/** A browser with the answer to a request, and below it who gave it. It needs at least 200 by 120. */
export function addBrowser(
  sheet: Sheet,
  area: Rect,
  request: PastRequest | undefined,
  footer: 'node' | 'version' = 'node',
): void {
  const isBad = request !== undefined && !isGood(request);
  const page = request && pageOf(request);
  // A request that is lost on its way is no fault of the node at its end.
  const isLostOnWay = request?.end === 'lost' && request.failure?.because !== 'no-power';
  const node = isLostOnWay ? undefined : sheet.state.object<Pod>(request?.pod ?? '')?.spec.nodeName;
  const version = SIGNATURE.exec(bodyOf(request))?.[1];
  const source =
    footer === 'version'
      ? version && TEXT.version(version)
      : node && TEXT.from(nodeName(sheet, node, area.width - 70, SMALL));
  const sign = isBad ? GLYPHS.ban : version === undefined ? GLYPHS.globe : GLYPHS.coffee;
  const middle = point(centre(area).x + 23, area.y + 35 + (area.height - 64) / 2);
  const ink = isBad ? BAD : INK;
  const style = {
    width: area.width - 92,
    lines: 2,
    size: area.height < 150 && cellsIn(page ?? '') > 14 ? BODY : TITLE,
    isBold: true,
    isName: true,
    colour: ink,
  };
  const usual = text(middle, page ?? '', style);
  const takesThirdLine = usual[0]?.wholeName !== undefined && 3 * LEADING * typeSize() <= area.height - 68;
  const words = takesThirdLine ? text(middle, page ?? '', { ...style, lines: 3, size: SMALL }) : usual;
  const start = Math.min(middle.x, ...words.map(({ x }) => x));
  sheet.add(
    'browser',
    [
      stall(area, colourOf(sheet, request), isBad),
      page !== undefined && [glyph(point(start - 28, middle.y), sign, 38, ink), words],
      text(point(centre(area).x, bottom(area) - 15), source ?? '', {
        width: area.width - 16,
        colour: ON_APP,
        isName: true,
      }),
    ],
    { area, label: TEXT.browser(page ?? '') },
  );
}

/** The page is a shop window between an awning and a counter. While requests fail, its shutter is down. */
function stall({ x, y, width, height }: Rect, colour: Colour, isShut: boolean): Drawing {
  const pane = rect(x + 6, y + 12, width - 12, height - 20);
  const slats = Array.from({ length: Math.floor((height - 66) / 13) }, (_, i) =>
    rect(x + 8, y + 46 + 13 * i, width - 16, 2),
  );
  return [
    box(pane, { radius: 4, fill: isShut ? BAD_SURFACE : SURFACE, stroke: INK }),
    isShut && ornament(slats.map((slat) => box(slat, { fill: mix(BAD, 14, BAD_SURFACE) }))),
    box(rect(x, y + height - 30, width, 30), { radius: 7, fill: WOOD, stroke: INK }),
    awning(rect(x, y, width, 24), isShut ? BAD : colour),
  ];
}

/** Its scallops hang below the area. */
function awning({ x, y, width, height }: Rect, colour: Colour): Drawing {
  const count = Math.max(5, 2 * Math.round(width / 70) + 1);
  const top = (i: number): number => x + 6 + ((width - 12) * i) / count;
  const low = (i: number): number => x - 2 + ((width + 4) * i) / count;
  const edge = y + height;
  const hem = y + height * 1.625;
  return Array.from({ length: count }, (_, i) =>
    path(
      `M${top(i)} ${y} L${top(i + 1)} ${y} L${low(i + 1)} ${edge} C${low(i + 1)} ${hem} ${low(i)} ${hem} ${low(i)} ${edge} Z`,
      { fill: i % 2 === 0 ? colour : SURFACE, stroke: INK, strokeWidth: 2 },
    ),
  );
}

function verdictLines({ percent, pleased, isOutdated, optional }: Shopfront): readonly [who: string, fare: string] {
  if (pleased < percent) return [TEXT.who(percent - pleased), TEXT.misled];
  if (percent === 100 && !isOutdated && optional.length > 0)
    return [TEXT.who(percent), TEXT.servedIf(optional.length, optional[0] ?? '')];
  return [TEXT.who(percent), isOutdated ? TEXT.servedSoFar : TEXT.fare(percent)];
}

/** How they fare, in two lines around a point: "Some customers" and "are not served". */
export function verdict(at: Point, front: Shopfront, options: TextOptions): Drawing {
  const [who, fare] = verdictLines(front);
  const size = options.size ?? HUGE;
  const good = front.isOutdated ? SOFT : GOOD;
  return [
    text(shifted(at, 0, -size / 2), who, {
      ...options,
      size,
      isBold: true,
      colour: front.pleased < 100 ? BAD : good,
    }),
    text(shifted(at, 0, size / 2 + 3), fare, { ...options, size: size > TITLE ? 23 : 19, colour: SOFT }),
  ];
}

export const verdictText = (front: Shopfront): string => verdictLines(front).join(' ');
