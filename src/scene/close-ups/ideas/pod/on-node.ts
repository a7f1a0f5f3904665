/** With `detail: node`: what a node's kubelet and runtime have made of a pod, below what the API server has heard of it. */
import type { Container, Pod } from '../../../../model/api/generated/types.ts';
import { isSystemKey, keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { podsBy } from '../../../../model/pods/pod-groups.ts';
import type { ContainerDetails } from '../../../../model/protocol/node-details.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { oldestFirst } from '../../../kit/apps.ts';
import { BAD, BAD_SURFACE, BRAND, INK, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { arrow, box, line, shifted } from '../../../kit/sheet/marks.ts';
import { addNode } from '../../../kit/sheet/nodes.ts';
import { addOpenedPod, card, containerName } from '../../../kit/sheet/opened-pod.ts';
import { badge, cross, part, partColours, pill, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { podSubject } from '../../../kit/sheet/subjects.ts';
import { BODY, HUGE, SMALL, TITLE, text } from '../../../kit/sheet/type.ts';
import { nodeStatus, replicasOf } from '../../../kit/status.ts';
import { TEXT as SHARED } from '../../../kit/text.ts';
import { TEXT } from './text.ts';

const WIDE = {
  apiserver: rect(6, 6, 948, 68),
  'controller-manager': rect(486, 6, 270, 68),
  scheduler: rect(768, 6, 186, 68),
  tray: rect(6, 116, 948, 420),
  kubelet: rect(26, 136, 290, 136),
  containerd: rect(26, 334, 290, 136),
  pod: rect(380, 130, 558, 346),
};
const NARROW: typeof WIDE = {
  apiserver: rect(4, 4, 472, 60),
  'controller-manager': rect(156, 4, 198, 60),
  scheduler: rect(360, 4, 116, 60),
  tray: rect(4, 104, 472, 552),
  kubelet: rect(16, 116, 204, 116),
  containerd: rect(260, 116, 204, 116),
  pod: rect(16, 268, 448, 332),
};

/** One of the things that a pod needs on its node. */
interface Stage {
  readonly id: keyof typeof TEXT.node.stages;
  readonly state: 'missing' | 'coming' | 'there' | 'failed';
  readonly words: string;
}

/** The subject is a pod, or a node, of which the newest pod is shown. */
export function drawOnNode(sheet: Sheet): void {
  const named = sheet.subject?.startsWith('Node/') ? splitKey(sheet.subject).name : undefined;
  const pod = named === undefined ? podSubject(sheet, TEXT.lack) : newestOn(sheet, named);
  const node = named ?? pod?.spec.nodeName;
  if (node === undefined) {
    sheet.lacks(TEXT.node.unplaced);
    return;
  }
  const places = sheet.by(WIDE, NARROW);
  addNode(sheet, node, places.tray);
  addControlPlane(sheet, node);
  addAgent(sheet, 'kubelet', node, places.kubelet);
  addAgent(sheet, 'containerd', node, places.containerd);
  addCalls(sheet, node);
  if (pod === undefined)
    sheet.backdrop('no-pod', [
      box(places.pod, { radius: 34, stroke: SOFT, isDashed: true }),
      text(centre(places.pod), TEXT.lack, { width: places.pod.width - 40, size: TITLE, colour: SOFT }),
    ]);
  else {
    addOpenedPod(sheet, pod, places.pod);
    const { x, y, width, height } = places.pod;
    const pitch = (height - 66) / 3;
    for (const [i, stage] of stagesOf(sheet, pod).entries())
      addStage(sheet, stage, rect(x + 16, y + 58 + i * pitch, width - 32, pitch - 8));
  }
  sheet.say(TEXT.node.lead);
}

const newestOn = ({ state }: Sheet, node: string): Pod | undefined =>
  oldestFirst((podsBy(state, 'node').get(node) ?? []).filter((pod) => !isSystemKey(keyIn(pod)))).at(-1);

const runs = ({ state }: Sheet, address: string): boolean => state.component(address)?.running === true;

const DECIDERS = ['controller-manager', 'scheduler'] as const;

/** The node needs only the API server. The other parts appear when one is stopped, to show what goes on without it. */
function addControlPlane(sheet: Sheet, node: string): void {
  const places = sheet.by(WIDE, NARROW);
  const stopped = DECIDERS.filter((one) => {
    const replicas = replicasOf(sheet.state, one);
    return replicas.length > 0 && replicas.every(({ running }) => !running);
  });
  const { apiserver } = places;
  const width = stopped.length > 0 ? places['controller-manager'].x - sheet.by(12, 6) - apiserver.x : apiserver.width;
  addApiServer(sheet, node, { ...apiserver, width });
  if (stopped.length === 0) return;
  const names = { 'controller-manager': SHARED.controllers.title, scheduler: SHARED.scheduler.title };
  for (const one of DECIDERS) {
    const job = stopped.includes(one) ? TEXT.node.jobs.down : undefined;
    const drawing = part(places[one], names[one], { job, mode: job ? 'down' : 'idle', size: sheet.by(BODY, SMALL) });
    sheet.add(one, drawing, { area: places[one], label: [names[one], job].filter(Boolean).join(', ') });
  }
}

/** In a narrower box, the API server's name leaves no room for the node's status. */
const WIDTH_WITH_STATUS = 400;

function addApiServer(sheet: Sheet, node: string, area: Rect): void {
  const { isReady } = nodeStatus(sheet.state, node);
  const { y } = centre(area);
  const colour = BRAND;
  const size = sheet.by(28, BODY);
  const status = `Node: ${isReady ? 'Ready' : 'NotReady'}`;
  sheet.add(
    'apiserver',
    [
      box(area, { fill: SURFACE, stroke: colour }),
      text(point(area.x + 20, y), TEXT.node.apiserver, { width: 210, size, colour, isBold: true, align: 'start' }),
      area.width >= WIDTH_WITH_STATUS &&
        pill(point(right(area) - 14, y), status, { width: 300, size, align: 'end', tone: isReady ? 'plain' : 'bad' }),
    ],
    { label: `${TEXT.node.apiserver}, ${status}` },
  );
}

function addAgent(sheet: Sheet, agent: 'kubelet' | 'containerd', node: string, area: Rect): void {
  const address = `${agent}@${node}`;
  const { actors = [], fact } = sheet.focus.step ?? {};
  const isCalled =
    actors.includes(`kubelet@${node}`) && (fact?.say === 'images-fetched' || fact?.say === 'containers-started');
  const mode = !runs(sheet, address) ? 'down' : actors.includes(address) || isCalled ? 'acting' : 'idle';
  const job = TEXT.node.jobs[mode === 'down' ? 'down' : agent];
  const style = { width: area.width - 16, colour: partColours(mode).ink };
  sheet.add(
    address,
    [
      part(area, '', { mode }),
      text(shifted(centre(area), 0, -26), agent, { ...style, size: sheet.by(HUGE, TITLE), isBold: true }),
      text(shifted(centre(area), 0, 24), job, { ...style, size: sheet.by(23, BODY), lines: 2 }),
    ],
    { area, label: `${agent}, ${job}`, term: agent, selects: { type: 'component', address } },
  );
}

/** Each arrow begins at the part that calls. */
function addCalls(sheet: Sheet, node: string): void {
  const { apiserver, kubelet, containerd, pod } = sheet.by(WIDE, NARROW);
  const from = centre(kubelet);
  const to = centre(containerd);
  const up = [point(from.x, kubelet.y), point(from.x, bottom(apiserver) + 3)];
  const over = sheet.by(
    [point(from.x, bottom(kubelet)), point(from.x, containerd.y - 6)],
    [point(right(kubelet), from.y), point(containerd.x - 6, from.y)],
  );
  const into = sheet.by(
    [point(right(containerd), to.y), point(pod.x - 3, to.y)],
    [point(to.x, bottom(containerd)), point(to.x, pod.y - 3)],
  );
  const isUp = runs(sheet, `kubelet@${node}`);
  sheet.lines('calls', [
    [up, over].map((way) => (isUp ? arrow(way, BRAND, 5) : line(way, { stroke: SOFT, isDashed: true }))),
    runs(sheet, `containerd@${node}`) && arrow(into, BRAND, 5),
  ]);
  const style = { width: 320, size: BODY, align: 'start', colour: isUp ? SOFT : BAD } as const;
  sheet.add('reports', text(point(from.x + 22, bottom(apiserver) + 21), TEXT.node[isUp ? 'reports' : 'silent'], style));
}

/** They are read from the node, which knows of them earlier than the API server, and also without a kubelet. */
function stagesOf(sheet: Sheet, pod: Pod): Stage[] {
  const container = pod.spec.containers[0] as Container;
  const { pod: key, node } = containerName(pod, container);
  const { sandbox, containers } = sheet.questions.ask({ ask: 'podDetails', pod: key, node }) ?? {};
  const details = containers?.[container.name];
  const kubelet = viewOf(sheet.state.component(`kubelet@${node}`), 'kubelet');
  const stored = viewOf(sheet.state.component(`containerd@${node}`), 'containerd')?.images ?? [];
  const [words, image = ''] = [TEXT.node, container.image];
  // The step that tells of a crash ends before the runtime has noticed it.
  const { fact, to = 0 } = sheet.focus.step ?? {};
  const crashes =
    sheet.state.now <= to &&
    fact?.say === 'broken' &&
    fact.fault.kind === 'container-crash' &&
    fact.fault.target === key;
  const missing = { state: 'missing', words: words.missing } as const;
  return [
    sandbox?.isReady
      ? { id: 'sandbox', state: 'there', words: words.address(sandbox.ip) }
      : { id: 'sandbox', ...missing },
    details?.usage || details?.lastExit || stored.some((one) => `/${one}`.endsWith(`/${image}`))
      ? { id: 'image', state: 'there', words: image }
      : kubelet?.pulls.some((pull) => pull.pod === key)
        ? { id: 'image', state: 'coming', words: words.pulling(image) }
        : { id: 'image', ...missing },
    { id: 'process', ...(crashes ? { state: 'failed', words: words.crashed } : processOf(details)) },
  ];
}

function processOf(details: ContainerDetails | undefined): Omit<Stage, 'id'> {
  const { usage, lastExit } = details ?? {};
  if (usage) return { state: 'there', words: lastExit ? TEXT.node.restarted : TEXT.doing.runs };
  if (lastExit === undefined) return { state: 'missing', words: TEXT.node.missing };
  return { state: lastExit.exitCode === 0 ? 'missing' : 'failed', words: TEXT.node.ended(String(lastExit.exitCode)) };
}

function addStage(sheet: Sheet, { id, state, words }: Stage, area: Rect): void {
  const sign = point(area.x + 38, centre(area).y);
  const colour = state === 'failed' ? BAD : state === 'missing' ? SOFT : INK;
  const style = { width: area.width - 84, align: 'start', colour } as const;
  const title = TEXT.node.stages[id];
  sheet.add(
    `stage/${id}`,
    [
      state === 'failed' ? box(area, { radius: 16, fill: BAD_SURFACE, stroke: BAD }) : card(area, state === 'there'),
      state === 'there' && tick(sign, 22),
      state === 'failed' && cross(sign, 22),
      state === 'coming' && badge(sign, GLYPHS.hourglass, SOFT, 22),
      text(shifted(sign, 38, -17), title, { ...style, size: 28, isBold: true }),
      text(shifted(sign, 38, 18), words, { ...style, size: TITLE, isName: true }),
    ],
    { area, label: `${title}: ${words}` },
  );
}
