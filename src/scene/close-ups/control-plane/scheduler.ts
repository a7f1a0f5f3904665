/** The scheduler: its queues, its decision about one pod, and the binding or the preemption that follows. */
import type { Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { SchedulerView, SchedulingDecision, WaitingPod } from '../../../model/views/scheduler.ts';
import { BRAND, FAINT, INK, SOFT, WARN, WIRE } from '../../kit/colours.ts';
import { optional } from '../../kit/drawing/row.ts';
import { bottom, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import { foremost, replicasOf } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { cardBoxes } from './card.ts';
import type { Context } from './context.ts';
import { decisionPanel } from './decision.ts';
import type { ComponentArea } from './layout.ts';
import { LINE, type Line, linesIn, mono, PANEL_HEADING, type Panel, panel, sentence, small } from './lines.ts';
import { arrow } from './loop.ts';
import { WORDS } from './text.ts';

const SAID = WORDS.scheduler;
const QUEUES = ['active', 'backoff', 'unschedulable'] as const;
const GAP = 14;
/** From this width on, the three steps stand side by side. */
const WIDE = 600;

export function schedulerBoxes(context: Context, place: ComponentArea): Box[] {
  const view = viewOf(foremost(replicasOf(context.state, 'scheduler')), 'scheduler');
  const waiting = QUEUES.reduce((sum, queue) => sum + (view?.counts[queue] ?? 0), 0);
  const summary = waiting === 0 ? TEXT.scheduler.empty : TEXT.scheduler.queue(waiting);
  const decision = view && !place.isFolded ? decisionOf(context, view) : undefined;
  return cardBoxes(context, place, {
    part: 'scheduler',
    summary: view?.leading ? summary : TEXT.replica.standby,
    note: [decision && small(SAID.about), decision && mono(podName(decision.pod), { isBold: true, isName: true })],
    inside: (room) => (view === undefined ? [] : stepBoxes(context, view, decision, room)),
  });
}

const podName = (pod: string): string => pod.replace(/^default\//, '');

/** About the pod that the reader or the story is on, or else the last one. */
function decisionOf(
  { about, focus, questions, request }: Context,
  { lastDecision }: SchedulerView,
): SchedulingDecision | undefined {
  const { subresource, namespace, name } = request?.record?.asked ?? {};
  const bound = subresource === 'binding' ? [`Pod/${namespace}/${name}`] : [];
  const selected = about.filter((key) => focus.selection?.type === 'object' && focus.selection.key === key);
  const named = [...selected, ...bound, ...about].find((key) => key.startsWith('Pod/'));
  const answers = [named, lastDecision && `Pod/${lastDecision.pod}`].map((key) => {
    if (key === undefined) return undefined;
    const pod = splitKey(key);
    return questions.ask({ ask: 'schedulingDecision', namespace: pod.namespace, pod: pod.name });
  });
  return answers.find(Boolean) ?? lastDecision;
}

function stepBoxes(context: Context, view: SchedulerView, decision: SchedulingDecision | undefined, room: Rect): Box[] {
  const isWide = room.width >= WIDE;
  const isLow = !isWide && room.height < 330;
  const bind = bindPanel(context, view, decision, isLow);
  const side = Math.round(room.width * 0.2);
  const [first, last] = isLow
    ? [PANEL_HEADING + 2, PANEL_HEADING + 2]
    : [PANEL_HEADING + 3 * LINE + 4, PANEL_HEADING + (decision?.preemption ? 4 : 2) * LINE + 4];
  const areas = isWide
    ? [
        { ...room, width: side },
        { ...room, x: room.x + side + GAP, width: room.width - 2 * (side + GAP) },
        { ...room, x: right(room) - side, width: side },
      ]
    : [
        { ...room, height: first },
        rect(room.x, room.y + first + GAP, room.width, room.height - first - last - 2 * GAP),
        { ...room, y: bottom(room) - last, height: last },
      ];
  const panels = { queue: queuePanel(view, isWide), decision: decisionPanel(decision), bind };
  return Object.entries(panels).map(([name, content], i): Box => {
    const area = areas[i] as Rect;
    const box = panel(`scheduler/${name}`, area, content);
    const onward = arrow(area, isWide ? 'right' : 'down', context.roles.acts('scheduler') ? BRAND : WIRE, GAP);
    return name === 'bind' ? box : { ...box, marks: [...box.marks, onward] };
  });
}

function queuePanel(view: SchedulerView, isUpright: boolean): Panel {
  const count = (queue: (typeof QUEUES)[number]) => {
    const isFilled = view.counts[queue] > 0;
    const item = small(`${view.counts[queue]} ${SAID.queues[queue]}`, {
      colour: isFilled ? WARN : FAINT,
      isBold: isFilled,
    });
    return isFilled ? item : optional(1, item);
  };
  const why = ({ gate, refusedBy, attempts }: WaitingPod): string =>
    gate ?? refusedBy?.join(', ') ?? SAID.attempts(attempts);
  const podLine = (pod: WaitingPod): Line => ({
    left: [mono(podName(pod.pod), { isName: true })],
    right: [optional(1, small(why(pod)))],
  });
  const pods = QUEUES.flatMap((queue) => view[queue]);
  const upright = QUEUES.flatMap((queue) => [
    { left: [count(queue)], continues: true },
    ...view[queue].slice(0, 5).map(podLine),
  ]);
  const level = pods.length > 0 ? pods.map(podLine) : [{ left: [small(SAID.empty)] }];
  return {
    name: SAID.queue,
    note: isUpright ? [] : QUEUES.map(count),
    isAtWork: view.counts.active > 0,
    says: QUEUES.flatMap((queue) => [
      `${view.counts[queue]} ${SAID.queues[queue]}`,
      ...view[queue].slice(0, 5).map((pod) => `${pod.pod} (${why(pod)})`),
    ]),
    content: (room) => linesIn(room, isUpright ? upright : level),
  };
}

function bindPanel(
  { state }: Context,
  view: SchedulerView,
  decision: SchedulingDecision | undefined,
  isLow: boolean,
): Panel {
  if (decision === undefined) return { name: SAID.bind, says: [SAID.noDecision], content: () => [] };
  const { pod, node, preemption } = decision;
  const isStored = state.object<Pod>(`Pod/${pod}`)?.spec.nodeName !== undefined;
  const isUnderWay = !isStored && view.binding.some((one) => one.pod === pod);
  const field = node ? `nodeName: ${node}` : preemption && `nominatedNodeName: ${preemption.node}`;
  const remark = isUnderWay ? SAID.binding : field === undefined ? SAID.noNode : undefined;
  const preempts = preemption && SAID.preempts(preemption.node, preemption.priority);
  const victims = preemption?.victims ?? [];
  const style = { colour: BRAND, isBold: true };
  const lines = (width: number): Line[] => [
    ...(field ? sentence(field, width, { ...style, isMono: true }) : []),
    ...(remark ? sentence(remark, width, { colour: isUnderWay ? SOFT : WARN }) : []),
    ...(preempts ? sentence(preempts, width, { colour: INK }) : []),
    ...victims.map((victim) => ({
      left: [mono(podName(victim.pod), { isName: true })],
      right: [optional(1, small(SAID.victim(victim.priority)))],
    })),
  ];
  return {
    name: SAID.bind,
    isAtWork: node !== undefined,
    note: [isLow && (field ? mono(field, style) : small(SAID.noNode, { colour: WARN }))],
    says: [field, remark, preempts, ...victims.map((victim) => `${victim.pod}, ${SAID.victim(victim.priority)}`)],
    content: (room) => linesIn(room, lines(room.width)),
  };
}
