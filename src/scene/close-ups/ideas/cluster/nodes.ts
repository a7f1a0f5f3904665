/** The lower half: the nodes, with their agents and pods. */

import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { isSystemKey, keyIn } from '../../../../model/keys.ts';
import { podsBy } from '../../../../model/pod-groups.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { oldestFirst } from '../../../kit/apps.ts';
import { OUTLINE, SOFT } from '../../../kit/colours.ts';
import { centre, type Point, point, type Rect } from '../../../kit/geometry.ts';
import { doing, remove } from '../../../kit/sheet/acts.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, faded, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { addNode, PLUG_WIDTH, workersOf } from '../../../kit/sheet/nodes.ts';
import { addMore, addPod, fewOf, grid, type TileState, tileOf } from '../../../kit/sheet/pods.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { TEXT as KIT } from '../../../kit/sheet/text.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import type { Cast } from './cast.ts';
import { labelled } from './labelled.ts';
import { AGENTS, type Agent, hasPipes, hasPods, type Tray } from './layout.ts';
import { hostsOf, reportsReady } from './message.ts';
import { isLoading } from './pod-words.ts';
import { TEXT } from './text.ts';
import { justMade } from './trail.ts';

const MOST_NODES = 3;

/** Of many nodes, those that the step is about come first, and then those that have trouble or the user's pods. */
export function nodesToShow(sheet: Sheet): string[] {
  const all = workersOf(sheet);
  const hosts = [...hostsOf(sheet), sheet.subject?.replace('Node//', '')];
  const isUrgent = (name: string): boolean => hosts.includes(name) || sheet.state.machine(name)?.powered === false;
  const urgent = all.filter(isUrgent).slice(0, MOST_NODES);
  const busy = all
    .filter((name) => !urgent.includes(name) && hasPods(sheet, name))
    .slice(0, MOST_NODES - urgent.length);
  return fewOf(all, MOST_NODES, (name) => urgent.includes(name) || busy.includes(name));
}

/** A pod's square, and the width that words below it may have. */
export interface PodPlace extends Rect {
  readonly room: number;
}

const [SMALLEST_POD, POD_GAP, WIDEST_NAME] = [36, 8, 200];

/** Returns the places of the pods, by their keys. The agents of the node `explained` say what they do where there is room. */
export function addTrays(sheet: Sheet, trays: readonly Tray[], cast: Cast, explained?: string): Map<string, PodPlace> {
  const untold = new Set(justMade(sheet));
  const isDrawn = (key: string): boolean => !isSystemKey(key) && !untold.has(key);
  const podsOn = ({ name }: Tray): readonly Pod[] =>
    oldestFirst((podsBy(sheet.state, 'node').get(name) ?? []).filter((pod) => isDrawn(keyIn(pod))));
  const filled = trays.map((tray) => ({ tray, pods: podsOn(tray) }));
  const limits = { largest: cast.has('apiserver') ? 92 : 116, smallest: SMALLEST_POD, gap: POD_GAP };
  // The fullest node decides how large all pods are.
  const size = Math.min(
    ...filled.map(({ tray, pods }) => (pods.length > 0 ? grid(tray.pods, pods.length, limits).size : limits.largest)),
  );
  return new Map(
    filled.flatMap(({ tray, pods }) => [...addTray(sheet, tray, pods, size, cast, tray.name === explained)]),
  );
}

function addTray(
  sheet: Sheet,
  tray: Tray,
  pods: readonly Pod[],
  size: number,
  cast: Cast,
  hasJobs: boolean,
): Map<string, PodPlace> {
  const { state } = sheet;
  const { name, area, pods: room } = tray;
  const hasPlugs = (sheet.canAct && !cast.isGrowing) || workersOf(sheet).some((one) => !state.machine(one)?.powered);
  addNode(sheet, name, area, { hasPlug: !cast.isGrowing, spare: hasPlugs ? PLUG_WIDTH : 0 });
  for (const agent of AGENTS.filter((one) => cast.has(one))) addAgent(sheet, tray, agent, cast, hasJobs);
  // Names stand below the pods, and need more room than these.
  const pitch = Math.min(WIDEST_NAME, Math.floor((room.width + POD_GAP) / pods.length));
  const isNamed = !cast.has('apiserver') && pitch >= size + POD_GAP;
  const gap = isNamed ? Math.max(POD_GAP, Math.min(pitch, Math.floor(room.width / pods.length)) - size) : POD_GAP;
  const tiles = grid(room, pods.length, { largest: size, smallest: size, gap });
  const shown = fewOf(pods, tiles.places.length, (pod) => sheet.focus.step?.objects.includes(keyIn(pod)));
  const places = new Map<string, PodPlace>();
  // Where the plug is the one thing to try, a click on a pod must not delete it.
  const isDeletable = sheet.canAct && cast.has('kubectl');
  for (const [i, pod] of shown.entries()) {
    const [key, at] = [keyIn(pod), tiles.places[i] as Point];
    const deletion = isDeletable && !pod.metadata.deletionTimestamp && KIT.deletePod(pod.metadata.name);
    const look = stateOnNode(sheet, pod);
    addPod(sheet, pod, at, size, {
      layer: 'control',
      // A name or a pipe would not glide with it.
      glides: cast.has('apiserver') && !(hasPipes(sheet) && look === 'ready'),
      tile: { state: look },
      ...(deletion && { action: doing(remove(key), 'delete'), tooltip: deletion, label: deletion }),
    });
    places.set(key, { ...around(at, size), room: isNamed ? Math.min(room.width, pitch - 12) : 0 });
  }
  addMore(sheet, `pods/${name}`, tiles);
  if (cast.isGrowing && pods.length === 0 && !cast.has('kubelet'))
    sheet.add(
      `word/${name}`,
      text(shifted(centre(area), 0, -20), TEXT.computer, { width: room.width, size: BODY, colour: SOFT }),
    );
  else if (pods.length === 0 && !cast.has('apiserver') && sheet.focus.guided?.isBesideTask)
    sheet.add(`word/${name}`, [
      glyph(shifted(centre(room), 0, -4), GLYPHS.cpu, Math.min(72, room.height - 12), OUTLINE, 1.4),
      text(shifted(centre(room), 0, Math.min(58, room.height / 2 + 16)), vacancyOf(sheet, name), {
        width: room.width,
        lines: 2,
        colour: SOFT,
      }),
    ]);
  else if (pods.length === 0 && sheet.focus.guided?.isBesideTask && !AGENTS.some((one) => cast.has(one)))
    sheet.add(
      `word/${name}`,
      text(centre(room), vacancyOf(sheet, name), { width: room.width, lines: 2, colour: SOFT }),
    );
  return places;
}

/** Only a node that would take any pod is said to have room. Why it would not may be the secret of a challenge. */
function vacancyOf({ state }: Sheet, name: string): string {
  const { unschedulable, taints = [] } = state.object<Node>(`Node//${name}`)?.spec ?? {};
  return unschedulable || taints.length > 0 || !state.machine(name)?.powered ? TEXT.emptyNode : TEXT.noPodHere;
}

function addAgent(sheet: Sheet, { name, agents }: Tray, agent: Agent, cast: Cast, hasJobs: boolean): void {
  const [address, area] = [`${agent}@${name}`, agents[agent]];
  const isOn = sheet.state.machine(name)?.powered !== false;
  const process = sheet.state.component(address);
  const mode = isOn ? cast.modeOf(address, process === undefined ? [] : [process]) : 'idle';
  const isPulling = agent === 'kubelet' && (viewOf(process, 'kubelet')?.pulls.length ?? 0) > 0;
  const ofKubelet = cast.has('scheduler') ? TEXT.likeDocker : TEXT.reports;
  const own = agent === 'kubelet' && area.height > 80 ? ofKubelet : TEXT.jobs[agent];
  const usual = isPulling ? TEXT.pulls : own;
  const job = mode === 'down' ? TEXT.down : usual;
  const hasRoom = area.height > 60 || area.width > 260;
  const drawing = labelled(sheet, area, agent, TEXT.names[agent], hasJobs && hasRoom ? job : undefined, mode);
  sheet.add(address, faded(drawing, !isOn || (mode !== 'down' && cast.stepsBack(address))), {
    ...{ area, term: agent, selects: { type: 'component', address } },
    label: `${TEXT.names[agent]}, ${name}, ${job}`,
  });
}

/** The API server knows of a pod before its kubelet does, and hears that it is ready only afterwards. */
function stateOnNode(sheet: Sheet, pod: Pod): TileState {
  if (isLoading(sheet, pod)) return 'starting';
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

export function addMoreNodes(sheet: Sheet, shown: number, y: number): void {
  const more = workersOf(sheet).length - shown;
  if (more > 0)
    sheet.add(
      'more-nodes',
      pill(point(sheet.width - 6, y), TEXT.moreNodes(more), { width: 220, align: 'end', isBold: false }),
      { layer: 'control' },
    );
}
