/** Arranges a sequence diagram: a lane for each component, and the steps of the story as headings. */
import { componentOf } from '../../../../model/machines/address.ts';
import { componentName } from '../../../../scene/kit/components.ts';
import type { Moment, Step, Wait } from '../../../../scene/kit/steps/moments.ts';
import type { Line } from './lines.ts';

export type Row = { readonly line: Line } | { readonly step: Step } | { readonly wait: Wait };

/** The API server stands in the middle, with those who decide on its left and the nodes' agents on its right. */
const LANES = [
  'kubectl',
  'scheduler',
  'controller-manager',
  undefined,
  'apiserver',
  'etcd',
  'kubelet',
  'containerd',
  'cni',
  'kube-proxy',
  'machine',
];

/** The reader and kubectl share a card on the map. */
export const laneOf = (address: string): string => (componentOf(address) === 'user' ? 'kubectl' : componentOf(address));

const rankOf = (lane: string): number => LANES.indexOf(LANES.includes(lane) ? lane : undefined);

export const lanesOf = (lines: readonly Line[]): string[] =>
  [...new Set(lines.flatMap(({ from, to }) => [laneOf(from), laneOf(to)]))].sort((a, b) => rankOf(a) - rankOf(b));

export interface Filter {
  /** Of either end. */
  readonly lane?: string | undefined;
  readonly text: string;
}

export function filtered(lines: readonly Line[], { lane, text }: Filter): readonly Line[] {
  const wanted = text.trim().toLowerCase();
  const textOf = ({ text, from, to, actor = '', objects = [] }: Line): string =>
    [text, from, to, componentName(laneOf(from)), componentName(laneOf(to)), actor, ...objects].join(' ').toLowerCase();
  return lines.filter(
    (line) =>
      (lane === undefined || laneOf(line.from) === lane || laneOf(line.to) === lane) &&
      (wanted === '' || textOf(line).includes(wanted)),
  );
}

/**
 * Each step stands above its messages, and each wait above its moment. Components overlap in time, so a step's own
 * messages stay with it. Any other message goes by its time.
 */
export function withHeadings(lines: readonly Line[], moments: readonly Moment[]): Row[] {
  const steps = moments.flatMap((moment) => moment.steps);
  const since = steps[0]?.beat.from ?? Number.POSITIVE_INFINITY;
  const owners = new Map(steps.flatMap(({ beat }, i) => beat.messages.map(({ id }) => [id, i] as const)));
  const below = steps.map((): Row[] => []);
  const earlier: Row[] = [];
  for (const line of lines) {
    const during = steps.findIndex(({ beat }) => line.at < beat.to);
    const owner = owners.get(line.messageId) ?? (line.at < since ? undefined : during);
    // The heading names the controller, which may have another's service account.
    const isNamed = owners.has(line.messageId) && steps[owner as number]?.beat.controllers?.includes(line.actor ?? '');
    const rows = owner === undefined ? earlier : (below.at(owner) as Row[]);
    rows.push({ line: isNamed ? { ...line, actor: undefined } : line });
  }
  const told = moments.flatMap(({ wait, at, steps: own }): Row[] => {
    const rows = own.flatMap((step): Row[] => [{ step }, ...(below[steps.indexOf(step)] as Row[])]);
    if (wait === undefined) return rows;
    // What was sent while the step before was dying away belongs above the wait.
    const isBefore = (row: Row): boolean => 'line' in row && row.line.at < at - wait.ms / 2;
    return [...rows.filter(isBefore), { wait }, ...rows.filter((row) => !isBefore(row))];
  });
  return [...earlier, ...told];
}

/** Which rows of a list of equal rows are visible, a few more on each side. */
export function visibleRows(count: number, top: number, height: number, rowHeight: number): readonly [number, number] {
  const first = Math.max(0, Math.floor(top / rowHeight) - 4);
  const last = Math.min(count, Math.ceil((top + height) / rowHeight) + 4);
  return [Math.min(first, last), last];
}
