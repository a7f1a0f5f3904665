import { lineIn } from './reading.ts';
import type { Objection } from './use-review.ts';

interface Change {
  readonly from: number;
  readonly to: number;
  readonly insert: string;
}

interface Tightened {
  readonly text: string;
  /** What makes that text of the source, for an editor that keeps its cursor. */
  readonly changes: readonly Change[];
  /** The objections that it settles. */
  readonly fixed: readonly Objection[];
}

/** A lesson's text with the conditions that its review proposes. Of several for one task, the last is taken. */
export function tightened(source: string, objections: readonly Objection[]): Tightened {
  const byPlace = new Map<number, Change>();
  const fixed: Objection[] = [];
  for (const one of objections) {
    const { stop, path, tighter } = one;
    const change = source && tighter && withUntil(source, lineIn(source, `stops[${stop}].${path}`), tighter);
    if (!change) continue;
    byPlace.set(change.from, change);
    fixed.push(one);
  }
  const changes = [...byPlace.values()].sort((a, b) => a.from - b.from);
  const text = changes.reduceRight((all, { from, to, insert }) => all.slice(0, from) + insert + all.slice(to), source);
  return { text, changes, fixed };
}

/** Replaces the `until` that begins a line, with the lines that belong to it. One inside braces is left alone. */
export function withUntil(text: string, line: number, until: string): Change | undefined {
  const start = text.split('\n', line - 1).reduce((length, one) => length + one.length + 1, 0);
  const indent = /^ *(?:- +)?(?=until:)/.exec(text.slice(start))?.[0].length;
  if (indent === undefined) return undefined;
  const from = start + indent;
  const [old = ''] =
    new RegExp(`.*(\\n(\\s*\\n| *#.*\\n)* {${indent}}( +\\S|- |[\\]}]).*)*`).exec(text.slice(from)) ?? [];
  return { from, to: from + old.length, insert: `until: ${until}` };
}
