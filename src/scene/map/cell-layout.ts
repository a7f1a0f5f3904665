import { shortHost } from '../../model/machines/short-host.ts';
import { BAD, GOOD, INK, SOFT } from '../kit/colours.ts';
import { shorten } from '../kit/drawing/measure.ts';
import { groupBy } from '../kit/group-by.ts';
import { shortPodName } from '../kit/sheet/pods.ts';
import { takesRoom } from '../kit/sheet/scheduling.ts';
import { SMALL, widestOf } from '../kit/sheet/type.ts';
import type { Note } from './contents/notes.ts';
import type { PodName, ShownPod } from './contents/pod-looks.ts';
import { SHARED, TEXT } from './text.ts';

/** One pod, or several that are counted together. */
export interface Item {
  readonly pods: readonly [ShownPod, ...ShownPod[]];
  readonly size: number;
  /** Written in the tile instead of its icon. */
  readonly inside?: string;
  readonly captions: readonly Note[];
}

export interface CellStyle {
  readonly size: number;
  /** Captions stand beside their tile, and not below it. */
  readonly isBeside: boolean;
  readonly hasAddresses: boolean;
  /** The column stands for several nodes, so a pod is known by its node. */
  readonly isFolded?: boolean;
  /** Words give way before tiles shrink to dots. */
  readonly keepsTiles?: boolean;
  /** The captions of a tile share a line. */
  readonly hasOneLine?: boolean;
  /** Where pods bring their own names: which of them is written, and the width that each pod has. */
  readonly naming?: { readonly form: number; readonly width: number };
}

export const ITEM_GAP = 8;
/** A finger can still hit a tile of this size. */
export const LEAST_TILE = 36;
const LEAST_NAME = 44;
const DOT = 18;
const SMALL_TILE = 32;
/** No cell is wide enough for more dots than this. */
const MOST_SINGLE = 20;

export function itemWidth({ size, captions }: Item, { isBeside }: CellStyle): number {
  const words = widestOf(captions.map((one) => one.words));
  return isBeside ? size + (words && words + 9) : Math.max(size, words);
}

export const totalWidth = (items: readonly Item[], style: CellStyle): number =>
  items.reduce((sum, item) => sum + itemWidth(item, style) + ITEM_GAP, -ITEM_GAP);

export function itemsOf(pods: readonly ShownPod[], width: number, style: CellStyle): Item[] {
  for (const arranged of arrangements(pods, style)) {
    const items = style.hasOneLine ? arranged.map(inOneLine) : arranged;
    if (totalWidth(items, style) <= width) return items;
  }
  const groups = [...groupBy(pods, ({ isEndpoint, tone }) => `${isEndpoint} ${tone === SOFT}`).values()];
  const size = Math.min(style.size, (width + ITEM_GAP) / groups.length - ITEM_GAP);
  return groups.map((group) => numbered(group, size));
}

function inOneLine(item: Item): Item {
  const [first, second] = item.captions;
  return first && second ? { ...item, captions: [{ ...second, words: `${first.words} ${second.words}` }] } : item;
}

const lookOf = ({ tile, tag, word, isEndpoint }: ShownPod): string =>
  [tile.state, tile.colour, tag, word, isEndpoint].join();

/** From the most detailed to the most compact. Pods in trouble keep their word for as long as possible. */
function* arrangements(pods: readonly ShownPod[], style: CellStyle): Generator<Item[]> {
  const { size, hasAddresses, naming } = style;
  if (naming) {
    yield pods.map((pod) => withOwnName(pod, size, naming));
    const alike = [...groupBy(pods, lookOf).values()];
    for (const each of [Math.min(size, 52), LEAST_TILE]) yield alike.map((group) => numbered(group, each));
    return;
  }
  const nameOf = style.isFolded ? nodeOf : ownNameOf;
  const small = Math.min(size, SMALL_TILE);
  const medium = Math.min(size, 52);
  const singles = [...groupBy(pods, (one) => (takesRoom(one.pod) ? one.key : lookOf(one))).values()];
  if (singles.length <= MOST_SINGLE) {
    if (hasAddresses && !style.isFolded)
      yield singles.map((group) => withCaptions(group, size, nameOf(group[0]), addressOf(group[0])));
    for (const each of [size, medium, ...(style.isFolded ? [small] : [])])
      yield singles.map((group) => withCaptions(group, each, nameOf(group[0])));
    for (const each of style.keepsTiles && !style.isBeside ? [medium, Math.min(size, 40)] : []) {
      yield singles.map((group) => withCaptions(group, each));
      yield singles.map((group) => withCaptions([{ ...group[0], word: undefined }, ...group.slice(1)], each));
    }
    for (const each of [medium, small, DOT])
      yield singles.map((group) => withCaptions(group, group[0].word ? Math.max(small, each) : each));
  }
  // Good news is no reason to count pods that could be drawn one by one.
  if (pods.some(({ tone }) => tone === GOOD)) {
    yield* arrangements(
      pods.map((pod) => (pod.tone === GOOD ? { ...pod, word: undefined, tone: SOFT } : pod)),
      style,
    );
    return;
  }
  const alike = [...groupBy(pods, lookOf).values()];
  yield alike.map((group) => withCaptions(group, medium));
  yield alike.map((group) => (group[0].tone === BAD ? withCaptions(group, small) : numbered(group, small)));
  yield alike.map((group) => numbered(group, small));
}

/** The end of a generated name, and otherwise the name. */
const ownNameOf = ({ key }: ShownPod): string =>
  shorten(shortPodName(key).replace('…', ''), { size: SMALL, isBold: true }, 136, true);

/** A deleted pod has left the rules, and the API server's cards speak of it by name. */
const addressOf = ({ pod }: ShownPod): string | undefined =>
  pod.metadata.deletionTimestamp ? undefined : pod.status?.podIP;

const nodeOf = ({ pod }: ShownPod): string =>
  TEXT.pod.on(shorten(shortHost(pod.spec.nodeName ?? ''), { size: SMALL, isBold: true }, 110, true));

const tagInside = (tag: string | undefined, size: number): string | undefined =>
  tag !== undefined && widestOf([tag]) <= size - 6 ? tag : undefined;

function withCaptions(pods: Item['pods'], size: number, name?: string, address?: string): Item {
  const [{ tag, word, tone }] = pods;
  const inside = tagInside(tag, size);
  const title = pods.length > 1 ? `× ${SHARED.count(pods.length)}` : name;
  // A rule names a pod by its address, which then matters more than its name.
  const first =
    word && address && pods.length === 1 ? address : [title, !inside && title && tag].filter(Boolean).join(' · ');
  const captions = [
    { words: first, colour: pods.length > 1 ? INK : SOFT },
    { words: word ?? address ?? '', colour: tone },
  ];
  return { pods, size, inside, captions: captions.filter(({ words }) => words !== '') };
}

function withOwnName(pod: ShownPod, size: number, { form, width }: NonNullable<CellStyle['naming']>): Item {
  const [first = '', second = ''] = pod.names?.[form] ?? [];
  const remark = pod.word !== undefined && widestOf([pod.word]) <= width ? pod.word : undefined;
  const captions = [
    { words: width < LEAST_NAME ? '' : shorten(first, { size: SMALL, isBold: true }, width - 1), colour: INK },
    { words: remark ?? second, colour: remark ? pod.tone : SOFT },
  ];
  return {
    pods: [pod],
    size,
    inside: tagInside(pod.tag, size),
    captions: captions.filter(({ words }) => words !== ''),
  };
}

/** All pods of a row are named alike: by the longest of their names that fits in the fullest cell. */
export function formFor(pods: readonly ShownPod[], width: number): number {
  const fits = (name: PodName): boolean => name.every((words = '') => widestOf([words]) < width);
  const forms = pods.map(({ names = [] }) => (names.some(fits) ? names.findIndex(fits) : names.length - 1));
  return Math.max(0, ...new Set(forms));
}

function numbered(pods: Item['pods'], size: number): Item {
  const count = String(pods.length);
  if (pods.length === 1) return { pods, size, captions: [] };
  return { pods, size: Math.max(size, widestOf([count]) + 6), inside: count, captions: [] };
}
