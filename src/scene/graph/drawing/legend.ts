/** Explains the signs and the lines that are drawn, and no others. */
import { INK, SOFT } from '../../kit/colours.ts';
import type { Item } from '../../kit/drawing/row.ts';
import type { Colour, Wire } from '../../kit/scene.ts';
import { type Graph, membersOf } from '../reading/parts.ts';
import { WORDS } from '../text.ts';
import { type Block, type Blocks, beside, line, note, sentence } from './blocks.ts';
import { junctionSign, signOf, storeSign } from './signs.ts';
import { HUES } from './wires.ts';

const LENGTH = 28;

/** A short piece of line, with a stretch in each colour. */
export function lineSample(colours: readonly Colour[], isDashed = false): Item {
  const each = LENGTH / colours.length;
  return {
    width: LENGTH,
    draw: (x, y) =>
      colours.map((stroke, i) => ({
        type: 'path',
        d: `M${x + i * each} ${y}h${each}`,
        stroke,
        strokeWidth: 1.75,
        isDashed,
      })),
  };
}

export function legendOfSigns({ parts: all, shared = [] }: Graph): Blocks {
  const parts = all.flatMap(membersOf);
  const used = new Set([...parts, ...shared].flatMap(({ rows }) => rows.map(({ sign }) => sign)));
  for (const sign of parts.flatMap(({ signs = [] }) => signs)) used.add(sign);
  return [
    ...(['config', 'secret', 'volume', 'outside', 'calls'] as const).map(
      (sign) => used.has(sign) && line([signOf(sign), note(WORDS.signs[sign])]),
    ),
    parts.some(({ stores }) => stores) && line([storeSign, note(WORDS.ownStore)]),
  ];
}

/** With the graph's notes. */
export function legendOfLines(graph: Graph, wires: readonly Wire[], widest: number): Blocks {
  const { notes = [], prefixes = [], followsPolicies } = graph;
  const parts = graph.parts.flatMap(membersOf);
  const arrows = [...graph.arrows, ...parts.flatMap(({ stores = [] }) => stores)];
  const hues = HUES.filter((hue) => wires.some(({ colour }) => colour === hue));
  const hasFrames = new Set(parts.flatMap(({ namespace }) => namespace ?? [])).size > 1;
  const entry = (sign: Item, words: string): Block => beside([line([sign]), sentence(words, widest - LENGTH - 6)], 6);
  const omitted = [...prefixes].map(([namespace, prefix]) =>
    hasFrames ? WORDS.shared.in(WORDS.prefix(prefix), namespace) : WORDS.prefix(prefix),
  );
  return [
    graph.arrows.some(({ type }) => type === 'call') &&
      (hues.length > 0 ? entry(lineSample(hues), WORDS.coloured) : entry(lineSample([SOFT]), WORDS.call)),
    arrows.some(({ type }) => type === 'guess') &&
      entry(lineSample([SOFT], true), followsPolicies ? WORDS.allowed : WORDS.guess),
    ...[...new Set(arrows.flatMap(({ doubt }) => doubt ?? []))].map((doubt) => entry(lineSample([INK], true), doubt)),
    parts.some(({ type }) => type === 'junction') && entry(junctionSign, WORDS.junction),
    ...[...omitted, ...notes].map((words) => sentence(words, widest)),
  ];
}
