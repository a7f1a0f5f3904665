/** The open Service in the packet filter: its chain, and a rule for each endpoint with its chance and its share. */

import type { EndpointRule, Picker, PortTree } from '../../../model/protocol/node-details.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import type { Match } from '../../../model/views/packet.ts';
import { listed } from '../../../words/lists.ts';
import { ACTING_SURFACE, BRAND, FAINT, INK, LINE, SOFT, SURFACE, WARN, WIRE } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { centred, code, group, type Item, icon, optional, row, SMALL, text, title } from '../../kit/drawing/row.ts';
import { TEXT } from '../../kit/node-text.ts';
import type { Box, Colour, Mark } from '../../kit/scene.ts';
import { type Chances, chancesOf } from './chances.ts';
import type { NodeContext } from './context.ts';
import { type CardWriter, CONTROL_HEIGHT, foldOf, note } from './sheet.ts';

const WORDS = TEXT.filter;

/** Each level of the tree is indented by so much, and its line begins so far into the level above. */
export const INDENT = 16;
export const BRANCH = 4;

/** For how long a change shows before and after. Time stands still while a step of the story is told. */
const CHANGE_SHOWN_MS = 10_000;
const ENDPOINTS_SHOWN = 5;

export interface TreeOptions {
  readonly met: readonly Match[];
  readonly isNft: boolean;
  /** There is room for a second line for each of a few endpoints. */
  readonly isRoomy: boolean;
}

export const branch = (
  x: number,
  top: number,
  y: number,
  stroke: Colour,
  strokeWidth: number,
  isDashed = false,
): Mark => ({
  type: 'path',
  d: `M${x} ${top}V${y - 5}q0 5 5 5H${x + INDENT - BRANCH - 2}`,
  stroke,
  strokeWidth,
  isDashed,
});

/** Draws a port of a Service, and returns the middle of its first line. */
export function openPort(context: NodeContext, sheet: CardWriter, port: PortTree, options: TreeOptions): number {
  const { name, entries, pickers, stickySeconds, changedAt } = port;
  const key = `Service/${name.split(':')[0]}`;
  const middle = sheet.y + CONTROL_HEIGHT / 2;
  const [first, ...others] = [...new Set(entries.map(({ address }) => address))];
  const called = WORDS.service(name.replace(/^default\//, ''));
  const ways = others.map((address) => (address.startsWith(':') ? WORDS.nodePort(address.slice(1)) : address));
  const area = { ...sheet.next(INDENT), height: CONTROL_HEIGHT };
  const heading = [first && code(first, { size: SMALL, isBold: true }), title(called, 13)];
  const marks = row(
    0,
    area.width,
    area.height / 2,
    heading,
    ways.map((way) => optional(1, note(way))),
  );
  const label = [called, first, ...ways].join(', ');
  sheet.add([{ id: key, layer: 'item', ...area, marks, label, selects: { type: 'object', key } }], 0);
  const way = wayOf(port, options.met);
  if (way.length > 0) sheet.paragraph(WORDS.way(listed(way)), { colour: BRAND }, 2, INDENT);
  const refusal = entries.find(({ jump }) => jump === 'REJECT' || jump === 'DROP');
  if (refusal !== undefined) {
    const says = `${refusal.jump}: ${refusal.jump === 'REJECT' ? WORDS.rejects : WORDS.drops}`;
    sheet.paragraph(says, { colour: WARN }, 2, INDENT);
  }
  const isChanged = changedAt !== undefined && context.state.now - changedAt <= CHANGE_SHOWN_MS;
  for (const picker of pickers)
    if (isChanged || picker.endpoints.length > 0)
      pickerRules(context, sheet, key, isChanged ? picker : { ...picker, before: undefined }, options);
  if (stickySeconds > 0) sheet.paragraph(WORDS.sticky(stickySeconds), {}, 2, INDENT);
  sheet.take(4);
  return middle;
}

/** The chains by which the followed request reached this port's chain. From a node port, that is not the tree's own way. */
function wayOf({ pickers }: PortTree, met: readonly Match[]): string[] {
  const end = met.findIndex(({ rule }) => pickers.some(({ chain }) => chain === rule.chain));
  const chains = met.slice(0, Math.max(0, end)).map(({ rule }) => rule.chain);
  return [...new Set(chains)].filter((chain) => !/masq/i.test(chain));
}

/** One endpoint, now and before the change. A rule that is new has no `before`, and one that was removed no `now`. */
interface Line {
  readonly rule: EndpointRule;
  readonly now?: Chances;
  readonly before?: Chances;
  readonly pod?: string;
  /** The rule leads to an address that the EndpointSlices no longer list. */
  readonly isStale: boolean;
  /** The followed request's match of this rule, or its miss. */
  readonly match?: Match;
}

interface Column {
  readonly name: keyof typeof WORDS.columns;
  readonly width: number;
}

function pickerRules(
  context: NodeContext,
  sheet: CardWriter,
  service: string,
  picker: Picker,
  options: TreeOptions,
): void {
  const { chain, isLocal, endpoints, before } = picker;
  const { isNft, isRoomy } = options;
  const does = isLocal ? WORDS.local : isNft ? WORDS.draws : WORDS.picks;
  sheet.line([code(chain, { size: SMALL, colour: SOFT, isName: false }), optional(1, note(does))], [], 18, INDENT);
  const top = sheet.y;
  const lines = linesOf(context, service, picker, options);
  const columns = columnsOf(sheet.width - 2 * INDENT, before !== undefined, isNft, lines.length);
  const headings = columns.map(({ name }) => note(WORDS.columns[name]));
  sheet.marks.push(...cells(sheet.right, sheet.take(18), columns, headings));
  const fold = foldOf(context.focus, `endpoints/${chain}`, ENDPOINTS_SHOWN);
  // What is folded away is never the rule that the reader is looking for.
  const matters = (line: Line): boolean =>
    isTaken(line) || isAddedOrRemoved(line, picker) || (line.pod !== undefined && line.pod === context.open?.key);
  const ranked = [...new Set([...lines.filter(matters), ...lines.slice(0, 2), ...lines.slice(-1), ...lines])];
  const shown = new Set(ranked.slice(0, fold.shown));
  const height = (isRoomy && lines.length < ENDPOINTS_SHOWN) || options.met.length > 0 ? 40 : CONTROL_HEIGHT;
  // The control stands where rules are first left out, so that the last rule does not seem to follow the first few.
  const gap = lines.findIndex((one) => !shown.has(one));
  for (const [i, line] of lines.entries()) {
    if (i === gap) sheet.foldControl(fold, lines.length, 2 * INDENT);
    if (!shown.has(line)) continue;
    const thickness = isTaken(line) ? 3 : 1.5;
    const isGone = line.now === undefined;
    sheet.marks.push(
      branch(
        sheet.left + INDENT + BRANCH,
        top,
        sheet.y + height / 2,
        thickness > 1.5 ? BRAND : WIRE,
        isGone ? 1 : thickness,
        isGone,
      ),
    );
    sheet.add([ruleBox(context, line, picker, columns, { ...sheet.next(2 * INDENT), height }, isNft)], 3);
  }
  if (gap < 0) sheet.foldControl(fold, lines.length, 2 * INDENT);
  const why = isNft ? WORDS.whyMap : WORDS.why;
  if (endpoints.length > 1) sheet.paragraph(why(endpoints.length), { colour: SOFT }, 3, 2 * INDENT);
}

const isTaken = ({ match }: Line): boolean => match !== undefined && match.missed !== true;

const isAddedOrRemoved = ({ now, before }: Line, picker: Picker): boolean =>
  picker.before !== undefined && (now === undefined || before === undefined);

function linesOf({ state }: NodeContext, service: string, picker: Picker, { met, isNft }: TreeOptions): Line[] {
  const { chain, endpoints, before = [] } = picker;
  const now = chancesOf(endpoints, isNft);
  const earlier = chancesOf(before, isNft);
  const pods = new Map(endpointsOf(state, service).map(({ ip, pod }) => [ip, pod]));
  // kube-proxy sorts endpoints by their text, so a rule that was removed keeps its place.
  return [...endpoints, ...before.filter(({ address }) => !now.has(address))]
    .sort((one, other) => (one.address < other.address ? -1 : 1))
    .map((rule) => ({
      rule,
      now: now.get(rule.address),
      before: earlier.get(rule.address),
      pod: pods.get(rule.address.split(':')[0] ?? ''),
      isStale: now.has(rule.address) && !pods.has(rule.address.split(':')[0] ?? ''),
      match: met.findLast((one) => one.rule.chain === chain && one.rule.text.includes(rule.chain)),
    }));
}

/** The room that an address needs beside the figures. */
const ADDRESS_WIDTH = 118;

function columnsOf(width: number, isChanged: boolean, isNft: boolean, count: number): Column[] {
  const digits = String(count).length - 1;
  const figure = isChanged ? 78 + 16 * digits : 54 + 6 * digits;
  const share: Column = { name: 'share', width: figure };
  const chance: Column = { name: isNft ? 'number' : 'chance', width: figure };
  const reach: Column = { name: 'reach', width: 62 + 6 * digits };
  const choices = [...(isNft ? [] : [[reach, chance, share]]), [chance, share]];
  return choices.find((all) => widthOf(all) + ADDRESS_WIDTH <= width) ?? [share];
}

const widthOf = (columns: readonly Column[]): number => columns.reduce((sum, { width }) => sum + width, 0);

function cells(right: number, y: number, columns: readonly Column[], items: readonly (Item | undefined)[]): Mark[] {
  let x = right - widthOf(columns);
  return columns.flatMap(({ width }, i) => {
    x += width;
    return centred(x - width, x, y, [items[i]]);
  });
}

function figureOf({ now, before }: Line, { name }: Column, isChanged: boolean, hasReach: boolean): Item | undefined {
  if (name === 'reach') return now && text(now.reach === '1' ? WORDS.all1 : now.reach, { colour: SOFT });
  const read = (chances: Chances | undefined): string | undefined =>
    chances && (name === 'number' ? `${chances.place}` : chances[name]);
  const none = name === 'share' ? '0' : '–';
  const was = read(before) ?? none;
  const is = read(now) ?? none;
  const differs = isChanged && was !== is;
  const figure = text(is, { colour: differs ? BRAND : INK, isBold: differs || name === 'share' });
  if (differs) return group([note(was), icon('arrow', FAINT, 11), figure], 3);
  return hasReach && !isChanged ? group([note(name === 'share' ? '=' : '×'), figure], 6) : figure;
}

function ruleBox(
  { node, open, roles, focus }: NodeContext,
  line: Line,
  picker: Picker,
  columns: readonly Column[],
  area: Pick<Box, 'x' | 'y' | 'width' | 'height'>,
  isNft: boolean,
): Box {
  const { rule, now, pod, match } = line;
  const { address, chain } = rule;
  const isTall = area.height > CONTROL_HEIGHT;
  const isNews = isAddedOrRemoved(line, picker);
  const isOpenPod = pod !== undefined && pod === open?.key;
  const where = isOpenPod ? WORDS.openPod : rule.node === node ? WORDS.here : rule.node && WORDS.on(rule.node);
  const aside = isNews ? note(now ? WORDS.new : WORDS.removed, BRAND) : where && note(where, isOpenPod ? INK : FAINT);
  const y = isTall ? 12 : area.height / 2;
  const hasReach = columns[0]?.name === 'reach';
  const figures = columns.map((column) => figureOf(line, column, picker.before !== undefined, hasReach));
  const called = code(address, { size: SMALL, isBold: now !== undefined, colour: now ? INK : FAINT });
  const outcome = match && outcomeOf(match, isNft);
  const below = outcome ? note(outcome, INK) : code(chain, { size: SMALL, colour: FAINT, isName: false });
  const paint = isTaken(line)
    ? { fill: ACTING_SURFACE, stroke: BRAND, strokeWidth: 2 }
    : { fill: SURFACE, stroke: isNews || match ? BRAND : LINE, isDashed: now === undefined };
  const spoken =
    now && (isNft ? WORDS.mapped({ address, number: now.place, share: now.share }) : WORDS.rule({ address, ...now }));
  return {
    id: `rule/${picker.chain}/${address}`,
    layer: 'item',
    ...area,
    tooltip: chain,
    marks: [
      ground(area, 7, paint),
      ...row(7, area.width - widthOf(columns), y, [
        called,
        aside && optional(2, aside),
        line.isStale && optional(1, note(WORDS.stale, WARN)),
      ]),
      ...cells(area.width, y, columns, figures),
      ...(isTall ? row(7, area.width - 7, 29, [below]) : []),
    ],
    label: [spoken ?? WORDS.wasRemoved(address), where, line.isStale && WORDS.stale, outcome]
      .filter(Boolean)
      .join(', '),
    selects: pod === undefined ? undefined : { type: 'object', key: pod },
    opens: pod && `p${pod.slice(1)}`,
    isActive: isTaken(line) || (isNews && roles.agentActs(`kube-proxy@${node}`, focus)),
  };
}

function outcomeOf({ drawn, missed }: Match, isNft: boolean): string {
  if (drawn === undefined || isNft) return WORDS.taken;
  return (missed ? WORDS.missed : WORDS.matched)(drawn.toFixed(2));
}
