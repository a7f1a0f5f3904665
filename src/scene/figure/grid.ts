/** Gives each tier of a figure its area: side by side, in rows that wrap like text, or from the top down. */
import { heightOfPart } from '../../model/figures/size.ts';
import { type Rect, rect } from '../kit/geometry.ts';
import { LINE } from './card.ts';
import type { FigurePart } from './context.ts';
import { NOTE_WIDTH, type NoteSide } from './notes.ts';
import { FLAT_FROM, type Join, type Need } from './plan.ts';
import { holdsPods } from './tiers.ts';

export const CARD_GAP = 14;
/** The room for lines beside cards that lie above each other. */
export const GUTTER = 58;
/** The room for a line that passes a tier. */
export const LANE = 26;
/** The room for the share of the requests that a card gets. */
export const FOOT = 28;
const MOST_CARDS = 6;
const IN_A_ROW = 3;
const WIDEST = 410;

export interface Member extends FigurePart {
  readonly need: Need;
}

export interface Tier {
  readonly members: readonly Member[];
  /** The kinds of lines that lead to it. */
  readonly entries: readonly Join[2][];
}

export interface Cell extends Tier {
  readonly area: Rect;
  /** Tiers with the same number stand side by side. */
  readonly band: number;
  readonly isAlone: boolean;
  /** Its cards stand side by side. */
  readonly isRow: boolean;
  readonly noteSide?: NoteSide;
}

export interface Room {
  readonly x: number;
  readonly width: number;
  /** Of the lines that pass a tier. */
  readonly lanes: number;
  readonly scale: number;
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0);
export const countOf = ({ members }: Tier): number => sum(members.map(({ need }) => Math.min(MOST_CARDS, need[0])));
const widthOf = ({ members }: Tier): number => Math.max(...members.map(({ need }) => need[1]));
const weightOf = ({ members }: Tier): number => Math.max(...members.map(({ weight }) => weight));

/** Of each card of a part. It is 0 for those that take whatever height they get. */
export function cardHeight(tier: Tier, { name, need: [, , tall, flat] }: Member, width: number): number {
  const hasShare = holdsPods(name) && countOf(tier) > 1 && tier.entries.includes('pipe');
  return tall && (width >= FLAT_FROM ? flat : tall) + (hasShare ? FOOT : 0);
}

function gapBetween(before: Tier | undefined, tier: Tier, isBeside: boolean): number {
  if (before === undefined) return 0;
  if (tier.entries.length === 0) return 26;
  const fan = countOf(before) === countOf(tier) ? 0 : 22;
  return (tier.entries.includes('call') ? 54 : isBeside ? 36 : 40) + fan;
}

const gapsOf = (band: readonly Tier[]): number[] => band.map((tier, i) => gapBetween(band[i - 1], tier, true));

function bandsOf(tiers: readonly Tier[], { width, lanes }: Room): (readonly Tier[])[] {
  if (tiers.length === 0) return [];
  if (width > 500 && sum([...tiers.map(widthOf), ...gapsOf(tiers)]) <= width) return [tiers];
  const rows = tiers.flatMap((_, i) => (i % IN_A_ROW === 0 ? [tiers.slice(i, i + IN_A_ROW)] : []));
  const canWind =
    lanes === 0 &&
    tiers.length > IN_A_ROW + 1 &&
    tiers.every((tier, i) => widthOf(tier) <= windingWidth(width) && (countOf(tier) === 1 || i % IN_A_ROW === 1));
  return canWind && width > 500 ? rows : tiers.map((tier) => [tier]);
}

/** An arrow of this length has room for its label. */
const LABELLED_GAP = 92;
const WINDING_GAP = 76;
const windingWidth = (width: number): number => (width + WINDING_GAP) / IN_A_ROW - WINDING_GAP;

type Column = readonly [x: number, width: number];

/** Lines get some of the room that is left, and the tiers share the rest by how far they are from their weights. */
function columnsOf(band: readonly Tier[], width: number): Column[] {
  const least = gapsOf(band);
  // The widest parts, such as a single pod, need the room more than a label does.
  const hasRoom = band.every((tier) => weightOf(tier) <= WIDEST);
  const labelled = band.filter(({ entries }) => hasRoom && entries.length > 0 && entries.every((by) => by === 'arrow'));
  const more = (0.7 * (width - sum([...band.map(widthOf), ...least]))) / labelled.length;
  const gaps = least.map((gap, i) => (labelled.includes(band[i] as Tier) ? Math.min(LABELLED_GAP, gap + more) : gap));
  const spare = width - sum([...band.map(widthOf), ...gaps]);
  const wishes = band.map((tier) => Math.max(10, weightOf(tier) - widthOf(tier)));
  const unit = spare / (sum(wishes) + sum(gaps) / 2);
  let end = 0;
  return band.map((tier, i) => {
    const x = end + (gaps[i] ?? 0) * (1 + unit / 2);
    end = x + widthOf(tier) + unit * (wishes[i] ?? 0);
    return [x, end - x];
  });
}

/** From the top at 0. `stretch` multiplies the heights of the tiers, and not the gaps between them. */
export function gridOf(tiers: readonly Tier[], room: Room, stretch: number): { cells: Cell[]; height: number } {
  const bands = bandsOf(tiers, room);
  const isBeside = bands.length < tiers.length;
  const width = room.width - (isBeside ? 0 : LANE * room.lanes);
  const fitsInRow = (tier: Tier): boolean =>
    !isBeside && countOf(tier) * (widthOf(tier) + CARD_GAP) - CARD_GAP <= width;
  // Lines from a row to a pile would merge, so the last two tiers are piled together.
  const ending = tiers.slice(-2);
  const arePiled =
    ending.every((tier) => countOf(tier) > 1) && Boolean(ending[1]?.entries.length) && !ending.every(fitsInRow);
  const isRow = (tier: Tier): boolean => fitsInRow(tier) && !(arePiled && ending.includes(tier));
  const columnOf = (band: number, i: number, tier: Tier): Column => {
    if (isBeside && bands.length === 1) return columnsOf(tiers, width)[i] as Column;
    const each = windingWidth(width);
    if (isBeside) return [(i + (IN_A_ROW - (bands[band]?.length ?? 0)) / 2) * (each + WINDING_GAP), each];
    const own = tiers.length === 1 ? width : Math.min(width, Math.max(WIDEST, 340 * countOf(tier)));
    return [(width - own) / 2, own];
  };
  const noteSideOf = (tier: Tier): NoteSide | undefined => {
    const [, across, , , height] = (tier.members[0] as Member).need;
    const isShort = height > 0 && (Math.floor(height / LINE) - 1) * across <= 3 * NOTE_WIDTH;
    if (isBeside || countOf(tier) > 1 || !isShort) return undefined;
    if (room.lanes === 0 && columnOf(0, 0, tier)[0] >= NOTE_WIDTH + 10) return 'beside';
    return tiers[tiers.indexOf(tier) + 1]?.entries.length ? 'right' : undefined;
  };
  const notesOf = (tier: Tier): number[] =>
    tier.members.map(({ need }) => (noteSideOf(tier) === 'beside' ? 0 : need[4]));
  const isPile = (tier: Tier): boolean => countOf(tier) > 1 && !isRow(tier);
  const heightOf = (tier: Tier, across: number): number => {
    const each = isRow(tier) ? (across + CARD_GAP) / countOf(tier) - CARD_GAP : across - (isBeside ? 0 : GUTTER);
    const heights = tier.members.map((member) => {
      const count = isRow(tier) ? 1 : Math.min(MOST_CARDS, member.need[0]);
      const own = cardHeight(tier, member, each);
      if (own > 0) return count * (own + CARD_GAP) - CARD_GAP;
      const isWide = isBeside || (tiers.length === 1 && width > 500);
      return heightOfPart(member.name, isWide, tiers.length === 1) / room.scale;
    });
    return isPile(tier) ? sum([...heights, ...notesOf(tier)]) + CARD_GAP * (heights.length - 1) : Math.max(...heights);
  };
  let y = 0;
  const cells = bands.flatMap((own, band) => {
    const columns = own.map((tier, i) => columnOf(band, i, tier));
    const heights = own.map((tier, i) => stretch * heightOf(tier, columns[i]?.[1] ?? 0));
    const top =
      y +
      gapBetween(bands[band - 1]?.at(-1), own[0] as Tier, false) +
      (isBeside && band > 0 ? LANE : 0) +
      (arePiled && !isBeside && own[0] === ending[1] ? 24 : 0);
    const height = Math.max(...heights);
    // Notes hang below their cards, which stay in line.
    const ends = own.map(
      (tier, i) => (height + (heights[i] ?? 0)) / 2 + (isPile(tier) ? 0 : Math.max(...notesOf(tier))),
    );
    y = top + Math.max(...ends);
    return own.map((tier, i): Cell => {
      const [x, across] = columns[i] as Column;
      return {
        ...tier,
        band,
        isAlone: !isBeside,
        isRow: isRow(tier),
        noteSide: noteSideOf(tier),
        area: rect(room.x + x, top, across, height),
      };
    });
  });
  return { cells, height: y + (isBeside ? LANE * room.lanes : 0) };
}
