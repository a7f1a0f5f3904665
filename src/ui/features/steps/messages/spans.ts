import type { Span } from '../../../../model/cluster.ts';
import { groupBy } from '../../../../model/lists.ts';
import { componentOf } from '../../../../model/machines/address.ts';
import { durationText, inUnit } from '../../../../words/duration.ts';
import { say } from '../../../../words/index.ts';

/** `0`, `3.2 ms`, `180 ms`, `4.1 s`. */
export function lengthText(ms: number): string {
  if (ms <= 0) return '0';
  return ms < 10 ? inUnit(Number(ms.toFixed(1)), 'ms') : durationText(ms);
}

/** What a span is: of a message its label, of an act or a wait what it means. */
export const nameOf = ({ name = '', fact }: Span): string => (fact === undefined ? name : say(fact));

/** A span, below the one that it is part of. */
export interface Row {
  readonly span: Span;
  readonly depth: number;
}

/** Spans as a tree, written down from the top; those of one parent in the order of their beginning. */
export function rowsOf(spans: readonly Span[], pathOnly: boolean): readonly Row[] {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const parentOf = ({ parent }: Span): number => {
    let id = parent;
    for (let above = byId.get(id); pathOnly && above !== undefined && !above.onPath; above = byId.get(id))
      id = above.parent;
    return byId.has(id) ? id : 0;
  };
  const children = groupBy(pathOnly ? spans.filter(({ onPath }) => onPath) : spans, parentOf);
  const rows: Row[] = [];
  const open = (children.get(0) ?? []).toReversed().map((span) => ({ span, depth: 0 }));
  for (let row = open.pop(); row !== undefined; row = open.pop()) {
    rows.push(row);
    const { span, depth } = row;
    for (const child of (children.get(span.id) ?? []).toReversed()) open.push({ span: child, depth: depth + 1 });
  }
  return rows;
}

/** How long the processes of a component worked, or waited, on the way. */
export interface Share {
  readonly component: string;
  readonly waits: boolean;
  readonly ms: number;
}

/** The deeper the more; and work before a wait. */
const rank = ({ span, depth }: Row): number => 2 * depth + (span.kind === 'wait' ? 0 : 1);

/** Who spent how long: each moment belongs to the innermost span of the way that goes on then. Longest first. */
export function sharesOf(rows: readonly Row[]): readonly Share[] {
  const path = rows.filter(({ span }) => span.onPath && span.kind !== 'act');
  const edges = [...new Set(path.flatMap(({ span }) => [span.start, span.end]))].sort((a, b) => a - b);
  const shares = new Map<string, number>();
  for (let i = 1; i < edges.length; i++) {
    const from = edges[i - 1] as number;
    const to = edges[i] as number;
    let inner: Row | undefined;
    for (const row of path) {
      const { start, end } = row.span;
      if (start <= from && end >= to && rank(row) >= (inner ? rank(inner) : -1)) inner = row;
    }
    if (inner === undefined) continue;
    const name = `${componentOf(inner.span.service)}${inner.span.kind === 'wait' ? ' waits' : ''}`;
    shares.set(name, (shares.get(name) ?? 0) + to - from);
  }
  return [...shares]
    .map(([name, ms]) => ({ component: name.replace(' waits', ''), waits: name.endsWith(' waits'), ms }))
    .sort((a, b) => b.ms - a.ms);
}
