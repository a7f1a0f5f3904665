/** The programs at the foot of each node, around the line that leads to the API server. */

import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Contents } from '../contents/index.ts';
import { PART, SWITCH, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';

export interface AgentsLayout {
  readonly y: number;
  readonly height: number;
  /** From the top. Each line's `y` is counted from that of the whole. */
  readonly lines: readonly { readonly agents: readonly string[]; readonly y: number }[];
  readonly lineHeight: number;
  readonly busY: number;
  /** They have icons instead of names. */
  readonly areIcons: boolean;
}

/** On each side of an agent's line. kube-proxy's arrow to its rules runs on the left. */
export const AGENTS_INSET = 6;
export const AGENTS_GAP = 10;
const BUS = 30;
const PADDING = 14;

const NAMES: Readonly<Partial<Record<string, string>>> = { containerd: TEXT.plane.runtime, cni: 'CNI' };

export const agentName = ({ parts }: Contents, agent: string): string =>
  agent === 'containerd' && parts.has('unabridged') ? TEXT.plane.containerRuntime : (NAMES[agent] ?? agent);

/** The width that an agent needs on every node. */
export function agentWidth(sheet: Sheet, contents: Contents, agent: string): number {
  const hasSwitch =
    sheet.askedFor.length > 0 && contents.nodes.some((node) => sheet.isAskedFor(`switch/${agent}@${node}`));
  return widthOf(agentName(contents, agent)) + PADDING + (hasSwitch ? SWITCH - 6 : 0);
}

export function agentsLayoutOf(
  sheet: Sheet,
  contents: Contents,
  columnWidth: number,
  { isTight, hasBus }: { readonly isTight: boolean; readonly hasBus: boolean },
): AgentsLayout {
  const { agents } = contents;
  const isUnabridged = contents.parts.has('unabridged');
  const fits = (some: readonly string[]): boolean =>
    !isUnabridged &&
    some.reduce((sum, agent) => sum + agentWidth(sheet, contents, agent) + AGENTS_GAP, 0) - AGENTS_GAP <=
      columnWidth - 2 * AGENTS_INSET;
  const areIcons = isTight && !fits(agents) && !agents.some((agent) => sheet.isAskedFor(`switch/${agent}@*`));
  const isOneLine = areIcons || fits(agents);
  // The kubelet stands next to the line, and its runtime beside it or above it.
  const others = agents.filter((agent) => agent !== 'kube-proxy');
  const pair = others.slice(0, 2);
  const stacked = fits(others)
    ? [others]
    : [
        ...others
          .slice(fits(pair) ? 2 : 0)
          .map((one) => [one])
          .reverse(),
        ...(fits(pair) ? [pair] : []),
      ];
  const hasProxy = agents.includes('kube-proxy');
  const above = isOneLine ? [] : hasProxy ? stacked : stacked.slice(0, -1);
  const below = isOneLine ? [agents] : hasProxy ? [['kube-proxy']] : stacked.slice(-1);
  const lineHeight = (isOneLine || isUnabridged) && !isTight ? PART : PART - 8;
  const gap = isUnabridged ? 2 * AGENTS_GAP : AGENTS_GAP;
  const pitch = lineHeight + gap;
  const bus = hasBus ? BUS + (isUnabridged ? 26 : 0) : 4;
  const busTop = above.length * pitch - (above.length > 0 ? gap : 0);
  const lines = [
    ...above.map((line, i) => ({ agents: line, y: i * pitch })),
    ...below.filter(({ length }) => length > 0).map((line) => ({ agents: line, y: busTop + bus })),
  ];
  const height = busTop + bus + (agents.length > 0 ? lineHeight + 8 : 0);
  return { y: 0, height, lines, lineHeight, busY: busTop + bus / 2 - (above.length > 0 ? 0 : 3), areIcons };
}
