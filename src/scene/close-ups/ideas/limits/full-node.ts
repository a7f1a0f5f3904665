/** A node that runs out of memory: what each pod uses against what it has reserved, and who is evicted. */
import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { isSystemKey, keyIn } from '../../../../model/objects/keys.ts';
import { requestsOf } from '../../../../model/pods/resource-requests.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { byAge } from '../../../kit/apps.ts';
import { BAD, INK, ON_APP, SOFT, SURFACE, SYSTEM_COLOUR } from '../../../kit/colours.ts';
import { point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { amountText, parseAmount } from '../../../kit/sheet/amounts.ts';
import { box, line, shifted } from '../../../kit/sheet/marks.ts';
import { addNode, nodeName } from '../../../kit/sheet/nodes.ts';
import { addPod, fewOf } from '../../../kit/sheet/pods.ts';
import { takesRoom } from '../../../kit/sheet/scheduling.ts';
import { cross, part } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, captioned, TITLE, text } from '../../../kit/sheet/type.ts';
import { secretsIn } from '../../../kit/staging.ts';
import { TEXT } from './text.ts';

const MOST_ROWS = 3;

export const wasEvicted = ({ status }: Pod): boolean =>
  status?.reason === 'Evicted' && status.message?.includes('resource: memory') === true;

/** The kubelet's message names the use of each container that was above its request. */
const usedAtEviction = ({ status }: Pod): number =>
  [...(status?.message ?? '').matchAll(/was using (\w+)/g)].reduce(
    (sum, [, amount]) => sum + parseAmount('memory', amount),
    0,
  );

export function addFullNode(sheet: Sheet, name: string): void {
  const use = sheet.ask('nodeUse', { node: name });
  const size = parseAmount('memory', sheet.state.object<Node>(`Node//${name}`)?.status?.capacity?.memory) || 1;
  const usedBy = (pod: Pod): number => use?.pods[pod.metadata.uid ?? '']?.memoryBytes ?? 0;
  const all = objectsOf<Pod>(sheet.state, sheet.state.podsOnNode(name))
    .filter((pod) => !isSystemKey(keyIn(pod)) && (takesRoom(pod) || wasEvicted(pod)))
    .sort(byAge);
  const pods = fewOf(all, MOST_ROWS, wasEvicted);
  const tray = addNode(sheet, name, rect(4, 4, sheet.width - 8, sheet.height - 8));
  const gauge = rect(tray.x + 6, tray.y + 46, tray.width - 12, 56);
  const total = use?.memoryBytes ?? 0;
  const colourOf = (pod: Pod): string => sheet.apps.ofPod(pod)?.colour ?? SYSTEM_COLOUR;
  const rest = Math.max(0, total - pods.reduce((sum, pod) => sum + usedBy(pod), 0));
  let x = gauge.x;
  const parts = [[rest, SYSTEM_COLOUR] as const, ...pods.map((pod) => [usedBy(pod), colourOf(pod)] as const)].map(
    ([amount, fill]) => {
      const piece = rect(
        x,
        gauge.y,
        Math.max(0, Math.min((gauge.width * amount) / size, right(gauge) - x)),
        gauge.height,
      );
      x += piece.width;
      return box(piece, { radius: 6, fill, isSmooth: true });
    },
  );
  const words = TEXT.nodeMemory(amountText('memory', Math.min(total, size)), amountText('memory', size));
  const room = Math.max(1, gauge.width * Math.min(1, rest / size) - 14);
  const system = text(point(gauge.x + 10, gauge.y + 28), TEXT.system, { width: room, align: 'start', colour: ON_APP });
  sheet.add('gauge', [
    text(point(gauge.x, tray.y + 20), words, { width: gauge.width, size: TITLE, isBold: true, align: 'start' }),
    box(gauge, { radius: 8, fill: SURFACE }),
    parts,
    all.length === pods.length && system.filter(({ whole }) => whole === undefined),
    box(gauge, { radius: 8, stroke: INK }),
  ]);
  const freed = Math.min(
    right(gauge) - x,
    (gauge.width * all.reduce((sum, pod) => sum + usedAtEviction(pod) * Number(usedBy(pod) === 0), 0)) / size,
  );
  if (freed > 8) {
    const marks = text(point(x + freed / 2, gauge.y + 28), TEXT.freed, { width: freed - 6, colour: BAD, isBold: true });
    sheet.add('freed', [
      box(rect(x + 2, gauge.y + 5, freed - 4, gauge.height - 10), { radius: 6, stroke: BAD, isDashed: true }),
      freed > 150 && marks.filter(({ whole }) => whole === undefined),
    ]);
  }
  if (use !== undefined) {
    const edge = right(gauge) - gauge.width * Math.min(1, use.thresholdBytes / size);
    sheet.add('threshold', [
      line([point(edge, gauge.y - 6), point(edge, gauge.y + 62)], { stroke: BAD, strokeWidth: 4 }),
      !sheet.isNarrow &&
        text(point(right(gauge), tray.y + 20), TEXT.threshold, { width: 240, align: 'end', colour: BAD, isBold: true }),
    ]);
  }
  const pitch = sheet.by(96, 160);
  for (const [i, pod] of pods.entries())
    addRow(sheet, pod, usedBy(pod), size, rect(gauge.x, gauge.y + 72 + i * pitch, gauge.width, pitch - 12));
  const evicted = all.filter(wasEvicted).length;
  if (!sheet.isNarrow) {
    const options = { job: TEXT.kubelet, mode: evicted > 0 ? 'acting' : 'idle' } as const;
    sheet.add('kubelet', part(rect(gauge.x, 420, gauge.width, 58), 'kubelet', options));
  }
  sheet.say(TEXT.nodeLead(evicted, nodeName(sheet, name)), TEXT.nodeRest);
}

function addRow(sheet: Sheet, pod: Pod, used: number, size: number, area: Rect): void {
  const key = keyIn(pod);
  const isEvicted = wasEvicted(pod);
  const reserved = requestsOf(pod).memoryBytes;
  const at = point(area.x + 38, area.y + 38);
  addPod(sheet, pod, at, 72, isEvicted ? { tile: { state: 'gone' } } : {});
  const qos = pod.status?.qosClass ? TEXT.qos(pod.status.qosClass) : '';
  const promise = reserved === 0 ? TEXT.reservesNothing : TEXT.reserves(amountText('memory', reserved));
  const showsClass = qos !== '' && sheet.choice('classes') === 'shown' && !secretsIn(sheet.focus).answer;
  const type = { width: sheet.by(240, 340), size: BODY, isBold: true, align: 'start' } as const;
  sheet.add(
    `promise/${key}`,
    showsClass ? captioned(shifted(at, 50), qos, promise, type) : text(shifted(at, 50), promise, type),
    { label: `${promise}, ${qos}`, tooltip: qos },
  );
  const lane = sheet.by(rect(area.x + 340, at.y - 26, area.width - 340, 52), rect(area.x, at.y + 48, area.width, 52));
  const middle = lane.y + lane.height / 2;
  if (isEvicted) {
    const over = usedAtEviction(pod) - reserved;
    sheet.add(`use/${key}`, [
      cross(point(lane.x + 20, middle), 19),
      text(point(lane.x + 50, middle), over > 0 ? TEXT.evictedOver(amountText('memory', over)) : TEXT.evicted, {
        width: lane.width - 52,
        lines: 2,
        size: BODY + 2,
        colour: BAD,
        isBold: true,
        align: 'start',
      }),
    ]);
    return;
  }
  // One pod seldom has more than two thirds of a node.
  const length = (amount: number): number => Math.min(lane.width, (1.5 * lane.width * amount) / size);
  const own = length(used);
  const promised = length(reserved);
  const excess = used - reserved;
  const words = excess > 0 ? TEXT.beyond(amountText('memory', excess)) : TEXT.inside;
  const end = Math.max(own, promised);
  const isAfter = lane.width - end > 190;
  const style = { width: isAfter ? lane.width - end - 12 : end - 20, align: 'start', isBold: true, lines: 2 } as const;
  const colour = sheet.apps.ofPod(pod)?.colour ?? SYSTEM_COLOUR;
  const marks = text(point(lane.x + (isAfter ? end + 12 : 10), middle), words, {
    ...style,
    colour: isAfter ? (excess > 0 ? BAD : SOFT) : ON_APP,
  });
  const low = lane.y + lane.height + 7;
  sheet.add(
    `use/${key}`,
    [
      box({ ...lane, width: promised }, { radius: 8, fill: SURFACE }),
      box({ ...lane, width: own }, { radius: 8, fill: colour, isSmooth: true }),
      promised > 0 && (isAfter || excess <= 0) && box({ ...lane, width: promised }, { radius: 8, stroke: INK }),
      excess > 0 && line([point(lane.x + promised, low), point(lane.x + own, low)], { stroke: BAD, strokeWidth: 5 }),
      marks,
    ],
    { label: `${TEXT.uses(amountText('memory', used))}, ${words}` },
  );
}
