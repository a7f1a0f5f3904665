import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { groupBy } from '../../../model/lists.ts';
import { podsBy } from '../../../model/pods/pod-groups.ts';
import { requestsOf } from '../../../model/pods/resource-requests.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import { OUTLINE, SOFT, SURFACE, SYSTEM_COLOUR } from '../../kit/colours.ts';
import { point, type Rect, rect } from '../../kit/geometry.ts';
import { amountIn, parseAmount, type Resource } from '../../kit/sheet/amounts.ts';
import { box, type Drawing } from '../../kit/sheet/marks.ts';
import { takesRoom } from '../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { text } from '../../kit/sheet/type.ts';
import { taintsOf } from '../contents/node-notes.ts';
import { fitting, GAP, LINE, METERS } from '../measures.ts';
import { TEXT } from '../text.ts';
import { type MapDrawing, selecting } from './shared.ts';

const UNITS = { cpu: 1000, memory: 2 ** 30 };

export function addCapacity({ sheet, layout }: MapDrawing): void {
  const { state } = sheet;
  const byNode = podsBy(state, 'node');
  for (const column of layout.columns) {
    const nodes = objectsOf<Node>(
      state,
      column.nodes.map((name) => `Node//${name}`),
    );
    if (nodes.length === 0) continue;
    const area = rect(column.area.x + GAP + 4, layout.capacity.y, column.area.width - 2 * GAP - 8, METERS);
    const pods = column.nodes.flatMap((name) => byNode.get(name) ?? []).filter(takesRoom);
    const meters = (['cpu', 'memory'] as const).map((resource, i) =>
      meter(sheet, resource, nodes, pods, { ...area, y: area.y + (i * METERS) / 2 }),
    );
    const label = [...meters.map(({ words }) => words), taintsOf(nodes)?.words].filter(Boolean).join(', ');
    sheet.add(
      `capacity/${column.id}`,
      meters.map(({ drawing }) => drawing),
      {
        area,
        glides: true,
        label,
        tooltip: label,
        selects: column.node ? selecting(`Node//${column.node}`) : undefined,
        opens: 'idea/capacity',
      },
    );
  }
}

function meter(
  sheet: Sheet,
  resource: Resource,
  nodes: readonly Node[],
  pods: readonly Pod[],
  { x, y, width }: Rect,
): { readonly words: string; readonly drawing: Drawing } {
  const total = nodes.reduce((sum, { status }) => sum + parseAmount(resource, status?.allocatable?.[resource]), 0);
  const track = rect(x + 2, y + LINE + 1, width - 4, 11);
  const lengthOf = (amount: number): number => track.width * Math.min(1, amount / (total || 1));
  const byColour = [...groupBy(pods, (pod) => sheet.apps.ofPod(pod)?.colour ?? SYSTEM_COLOUR)];
  let requested = 0;
  const pieces = byColour
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([fill, own]) => {
      const from = lengthOf(requested);
      for (const pod of own) requested += amountIn(requestsOf(pod), resource);
      const piece = { ...track, x: track.x + from, width: lengthOf(requested) - from };
      return piece.width > 0 && box(piece, { radius: 3, fill, stroke: SOFT, strokeWidth: 1, isSmooth: true });
    });
  const inUnits = (amount: number): number => Number((amount / UNITS[resource]).toFixed(1));
  const amounts = TEXT.capacity[resource](inUnits(requested), inUnits(total));
  const words = TEXT.capacity.requested(amounts);
  const drawing = [
    text(point(track.x, y + 12), fitting(track.width, [words, amounts]), {
      isName: true,
      width: track.width,
      align: 'start',
      colour: SOFT,
    }),
    box(track, { radius: 3, fill: SURFACE, stroke: OUTLINE, strokeWidth: 1 }),
    pieces,
  ];
  return { words, drawing };
}
