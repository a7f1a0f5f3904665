/** The lower half: the nodes, with their agents and pods. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { isSystemKey } from '../../../model/keys.ts';
import { podsBy } from '../../../model/pod-groups.ts';
import { viewOf } from '../../../model/views/components.ts';
import { keyOfObject, oldestFirst } from '../../apps.ts';
import { FAINT, hueOf, SOFT } from '../../colours.ts';
import { centre, type Point, point, type Rect, right } from '../../geometry.ts';
import { nodeStatus } from '../../status.ts';
import { doing, remove } from '../kit/acts.ts';
import { type Drawing, faded, shifted } from '../kit/marks.ts';
import { addNode, workersOf } from '../kit/nodes.ts';
import { addMore, addPod, fewOf, grid, type TileState, tileOf } from '../kit/pods.ts';
import { type PartOptions, part, partColours, pill } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TEXT as KIT } from '../kit/text.ts';
import { SMALL, text } from '../kit/type.ts';
import type { Cast } from './cast.ts';
import { AGENTS, type Agent, type Tray } from './layout.ts';
import { hostsOf, reportsReady } from './message.ts';
import { TEXT } from './text.ts';

const MOST_NODES = 3;

/** Of many nodes, those that the step is about come first, and then those that have trouble or the user's pods. */
export function nodesToShow(sheet: Sheet): string[] {
  const all = workersOf(sheet);
  const hosts = [...hostsOf(sheet), sheet.subject?.replace('Node//', '')];
  const isUrgent = (name: string): boolean => hosts.includes(name) || sheet.state.machine(name)?.powered === false;
  const hasPods = (name: string): boolean => sheet.state.podsOnNode(name).some((key) => !isSystemKey(key));
  const urgent = all.filter(isUrgent).slice(0, MOST_NODES);
  const busy = all.filter((name) => !urgent.includes(name) && hasPods(name)).slice(0, MOST_NODES - urgent.length);
  return fewOf(all, MOST_NODES, (name) => urgent.includes(name) || busy.includes(name));
}

/** Returns where its pods stand, by their keys. With `hasJobs`, the agents say what they do where there is room. */
export function addTray(
  sheet: Sheet,
  { name, area, agents, pods: room }: Tray,
  cast: Cast,
  hasJobs: boolean,
): Map<string, Point> {
  const { state } = sheet;
  const isOn = state.machine(name)?.powered !== false;
  addNode(sheet, name, area, { hasPlug: true });
  for (const agent of AGENTS.filter((one) => cast.has(one))) {
    const address = `${agent}@${name}`;
    const process = state.component(address);
    const mode = isOn ? cast.modeOf(address, process === undefined ? [] : [process]) : 'idle';
    const drawing =
      hasJobs && !sheet.isNarrow
        ? withJob(agents[agent], agent, mode)
        : part(agents[agent], agent, TEXT.names[agent], {
            mode,
            size: SMALL,
            icon: sheet.by(ICONS[agent], undefined),
          });
    sheet.add(address, faded(drawing, !isOn || (mode !== 'down' && cast.stepsBack(address))), {
      ...{ area: agents[agent], term: agent, selects: { type: 'component', address } },
      label: `${TEXT.names[agent]}, ${name}${mode === 'down' ? `, ${TEXT.down}` : ''}`,
    });
  }
  const pods = oldestFirst((podsBy(state, 'node').get(name) ?? []).filter((pod) => !isSystemKey(keyOfObject(pod))));
  const tiles = grid(room, pods.length, { largest: room.width > 200 ? 104 : 80, smallest: 40, gap: 8 });
  const shown = fewOf(pods, tiles.places.length, (pod) => sheet.focus.step?.objects.includes(keyOfObject(pod)));
  const places = new Map<string, Point>();
  for (const [i, pod] of shown.entries()) {
    const [key, at] = [keyOfObject(pod), tiles.places[i] as Point];
    const deletion = sheet.canAct && !pod.metadata.deletionTimestamp && KIT.deletePod(pod.metadata.name);
    addPod(sheet, pod, at, tiles.size, {
      layer: 'control',
      tile: { state: stateOnNode(sheet, pod) },
      ...(deletion && { action: doing(remove(key)), tooltip: deletion, label: deletion }),
    });
    places.set(key, at);
  }
  addMore(sheet, `pods/${name}`, tiles);
  const [first] = tiles.places;
  if (first !== undefined && first.y === tiles.places.at(-1)?.y && !sheet.isNarrow && cast.has('kubelet'))
    sheet.add(
      `word/${name}`,
      text(point(centre(room).x, first.y - tiles.size / 2 - 17), TEXT.pods(pods.length), { width: 80, colour: SOFT }),
    );
  addStatus(
    sheet,
    name,
    sheet.by(point(right(area), area.y - 10), point(centre(area).x, area.y + (cast.has('kubelet') ? 69 : -8))),
    area.width,
  );
  return places;
}

/** Its two lines stand closer together than those of a larger part. */
function withJob(area: Rect, agent: Agent, mode: PartOptions['mode']): Drawing {
  const { ink } = partColours(hueOf(agent), mode);
  const width = area.width - 8;
  return [
    part(area, agent, '', { mode }),
    text(shifted(centre(area), 0, -12), TEXT.names[agent], { width, colour: ink, isBold: true }),
    text(shifted(centre(area), 0, 10), mode === 'down' ? TEXT.down : TEXT.jobs[agent], {
      width,
      colour: mode === 'idle' ? SOFT : ink,
    }),
  ];
}

/** The API server knows of a pod before its kubelet does, and hears that it is ready only afterwards. */
function stateOnNode(sheet: Sheet, pod: Pod): TileState {
  const { state } = tileOf(sheet, pod);
  if (state !== 'starting' && state !== 'unready') return state;
  if (reportsReady(sheet, pod)) return 'ready';
  const kubelet = viewOf(sheet.state.component(`kubelet@${pod.spec.nodeName}`), 'kubelet');
  if (state === 'unready' || kubelet === undefined || kubelet.pods.length < kubelet.podCount) return state;
  const own = `${pod.metadata.namespace}/${pod.metadata.name}`;
  const hasBegun =
    kubelet.pulls.some((one) => one.pod === own) ||
    kubelet.pods.some(({ key, containers }) => key === own && containers.length > 0);
  return hasBegun ? state : 'pending';
}

const ICONS = { kubelet: 'kubelet', containerd: 'containerd', 'kube-proxy': 'filter' } as const;

/** What the control plane believes of a node that is not well. A narrow tray has room for it only over its agents. */
function addStatus(sheet: Sheet, name: string, at: Point, width: number): void {
  const { word, colour, isReady } = nodeStatus(sheet.state, name);
  const isOn = sheet.state.machine(name)?.powered !== false;
  if (colour === FAINT || (sheet.isNarrow && isOn)) return;
  const words = isOn ? word : isReady ? TEXT.unnoticed : 'NotReady';
  const options = { tone: isReady ? 'warn' : 'bad', align: sheet.by('end', 'middle'), lines: sheet.by(1, 2) } as const;
  sheet.add(`status/${name}`, pill(at, words, { ...options, width: sheet.by(190, width - 4) }), { layer: 'control' });
}

export function addMoreNodes(sheet: Sheet, shown: number, y: number): void {
  const more = workersOf(sheet).length - shown;
  if (more > 0)
    sheet.add(
      'more-nodes',
      text(point(sheet.width - 12, y), TEXT.moreNodes(more), { width: 200, align: 'end', colour: SOFT }),
    );
}
