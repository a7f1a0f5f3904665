/** The lower half: the nodes, with their agents and pods. */

import { isSystemKey } from '../../../model/keys.ts';
import { podsBy } from '../../../model/pod-groups.ts';
import { keyOfObject, oldestFirst } from '../../apps.ts';
import { FAINT, SOFT } from '../../colours.ts';
import { centre, type Point, point, right } from '../../geometry.ts';
import { nodeStatus } from '../../status.ts';
import { doing, remove } from '../kit/acts.ts';
import { faded } from '../kit/marks.ts';
import { addNode, workersOf } from '../kit/nodes.ts';
import { addMore, addPod, fewOf, grid } from '../kit/pods.ts';
import { part, pill } from '../kit/shapes.ts';
import type { Sheet } from '../kit/sheet.ts';
import { TEXT as KIT } from '../kit/text.ts';
import { SMALL, text } from '../kit/type.ts';
import type { Cast } from './cast.ts';
import { AGENTS, type Tray } from './layout.ts';
import { hostsOf } from './message.ts';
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

/** Returns where its pods stand, by their keys. */
export function addTray(sheet: Sheet, { name, area, agents, pods: room }: Tray, cast: Cast): Map<string, Point> {
  const { state } = sheet;
  const isOn = state.machine(name)?.powered !== false;
  addNode(sheet, name, area, { hasPlug: true });
  for (const agent of AGENTS.filter((one) => cast.has(one))) {
    const address = `${agent}@${name}`;
    const process = state.component(address);
    const mode = isOn ? cast.modeOf(address, process === undefined ? [] : [process]) : 'idle';
    const drawing = part(agents[agent], agent, TEXT.names[agent], {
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
    sheet.by(point(right(area), area.y), point(centre(area).x, area.y + (cast.has('kubelet') ? 69 : -8))),
    area.width,
  );
  return places;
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
