/** How each pod of a row looks on its node, and what is written beside it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { viewOf } from '../../../model/views/components.ts';
import { BAD, SOFT, WARN } from '../../kit/colours.ts';
import type { Colour } from '../../kit/scene.ts';
import { shortPodName, type Tile, tileOf } from '../../kit/sheet/pods.ts';
import { isWaiting, takesRoom } from '../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Parts } from '../parts.ts';
import { SHARED, TEXT } from '../text.ts';
import { AppVersions } from './app-versions.ts';
import { isOff } from './columns.ts';
import { isStoppedComponent } from './components.ts';
import { unreportedCrashes } from './crashes.ts';
import type { Wanted } from './index.ts';
import type { Row } from './rows.ts';
import { whyWaiting } from './verdicts.ts';
import type { Wait, Waits } from './waits.ts';

export interface ShownPod {
  readonly key: string;
  readonly pod: Pod;
  /** A pod without one is only a record. */
  readonly node: string | undefined;
  readonly tile: Tile;
  /** Its version, during a rollout and after one. */
  readonly tag?: string;
  /** Any state but ready. */
  readonly word?: string;
  readonly tone: Colour;
  /** Requests fail there. */
  readonly isFailing: boolean;
  /** What its kubelet waits for. */
  readonly wait?: Wait;
  readonly eviction?: Wait;
  /** In a fleet, it stands for so many pods that are alike. */
  readonly count?: number;
}

export const countOf = (pods: readonly ShownPod[]): number => pods.reduce((sum, { count = 1 }) => sum + count, 0);

type Look = Pick<ShownPod, 'word' | 'tone'>;

/** When a pod was created that a task still lacks. Pods stand in the order of their age, so it comes last. */
export const NOT_YET = '9999-01-01T00:00:00Z';

export const isTarget = ({ metadata }: Pod): boolean => metadata.creationTimestamp === NOT_YET;

export function shownPods(
  sheet: Sheet,
  { parts }: Wanted,
  row: Row,
  { failures, waits }: { readonly failures: ReadonlyMap<string, string>; readonly waits: Waits },
): ShownPod[] {
  const hasCauses = parts.has('causes');
  // Pods of one controller wait for the same reason, and there may be thousands of them.
  const ownerOf = (pod: Pod): string | undefined => controllerOf(pod)?.uid ?? pod.metadata.uid;
  const waiting = groupBy(hasCauses ? row.pods.filter(isWaiting) : [], ownerOf);
  const reasons = new Map([...waiting].map(([owner, [first]]) => [owner, whyWaiting(sheet, first)]));
  const versions = new AppVersions(sheet);
  const hasCrashed = unreportedCrashes(sheet);
  const whyDown = (pod: Pod): string | undefined => {
    if (isStoppedComponent(sheet.state, pod)) return SHARED.notRunning;
    return hasCrashed(pod) ? TEXT.pod.crashed : undefined;
  };
  return row.pods.map((pod) => {
    const key = keyIn(pod);
    const node = pod.spec.nodeName || undefined;
    const failure = failures.get(key);
    let tile = tileOnNode(sheet, pod);
    let look = lookOf(sheet, parts, pod, tile);
    const down = tile.state === 'ready' ? whyDown(pod) : undefined;
    if (node === undefined && takesRoom(pod))
      look = { word: reasons.get(ownerOf(pod)) ?? SHARED.pod.noNode, tone: WARN };
    else if (down !== undefined) {
      tile = { ...tile, state: 'failing' };
      look = { word: down, tone: BAD };
    } else if (failure !== undefined && tile.state === 'ready' && sheet.ask('isLoading', { pod: key })) {
      // It has no probe, so it counts as ready while its program is still starting.
      tile = { ...tile, state: 'starting' };
      look = { word: TEXT.pod.loading, tone: BAD };
    } else if (failure !== undefined && hasCauses && look.tone !== BAD) look = { word: failure, tone: BAD };
    const version = versions.ofPod(pod);
    return {
      key,
      pod,
      node,
      tile: { ...tile, colour: version.colour },
      tag: (parts.has('versions') ? imageTagOf(pod) : undefined) ?? version.tag,
      ...look,
      isFailing: failure !== undefined,
      wait: row.folded ? undefined : waits.ofPod(pod),
      eviction: row.folded ? undefined : waits.evictionOf(pod),
    };
  });
}

const imageTagOf = ({ spec }: Pod): string | undefined => /:([\w.-]{1,12})$/.exec(spec.containers[0]?.image ?? '')?.[1];

/** The right side of the map is what really runs. A pod is only an outline there until its kubelet has begun with it. */
function tileOnNode(sheet: Sheet, pod: Pod): Tile {
  const tile = tileOf(sheet, pod);
  if (tile.state !== 'starting' && tile.state !== 'unknown') return tile;
  const kubelet = viewOf(sheet.state.component(`kubelet@${pod.spec.nodeName}`), 'kubelet');
  const own = `${pod.metadata.namespace}/${pod.metadata.name}`;
  if (kubelet === undefined)
    return tile.state === 'unknown' && runsAlone(sheet, pod) ? { ...tile, state: 'ready' } : tile;
  if (kubelet.pods.length < kubelet.podCount) return tile;
  const { containers = [] } = kubelet.pods.find(({ key }) => key === own) ?? {};
  if (containers.length === 0)
    return kubelet.pulls.some((one) => one.pod === own) ? tile : { ...tile, state: 'pending' };
  // The API server has lost touch with the node, but the node knows.
  const runs = tile.state === 'unknown' && containers.every(({ state }) => /running/i.test(state));
  return runs ? { ...tile, state: 'ready' } : tile;
}

/** Its containers have outlived their kubelet. Only the runtime knows that. */
function runsAlone({ state, questions }: Sheet, { metadata, spec }: Pod): boolean {
  if (!state.machine(spec.nodeName ?? '')?.running.includes('containerd')) return false;
  const pod = `${metadata.namespace}/${metadata.name}`;
  const containers = questions.ask({ ask: 'podDetails', pod, node: spec.nodeName })?.containers;
  return spec.containers.every(({ name }) => containers?.[name]?.usage !== undefined);
}

function lookOf({ state }: Sheet, parts: Parts, pod: Pod, tile: Tile): Look {
  const { text: status, look } = podState(pod);
  if (isTarget(pod)) return { tone: SOFT };
  if (pod.metadata.deletionTimestamp !== undefined) return { word: 'Terminating', tone: SOFT };
  // The red plate below it says why.
  if (takesRoom(pod) && isOff(state, pod.spec.nodeName)) return { tone: parts.has('causes') ? BAD : SOFT };
  switch (tile.state) {
    case 'ready':
      return { tone: SOFT };
    case 'failing':
      return { word: status, tone: BAD };
    case 'unknown':
      return { word: TEXT.pod.unknown, tone: WARN };
    case 'unready':
      return { word: TEXT.pod.notReady, tone: WARN };
    default: {
      const isPrinted = status === 'Pending' || look === 'succeeded' || look === 'failed' || status.startsWith('Init:');
      return { word: isPrinted ? status : TEXT.pod.starting, tone: SOFT };
    }
  }
}

/** From the longest to the shortest. A shorter form shows where it was cut, because it would not work in a command. */
export function namesOf(sheet: Sheet, parts: Parts, { key, pod }: ShownPod): string[] {
  if (sheet.choice('names') === 'plain') return ['Pod'];
  const { name } = pod.metadata;
  const end = shortPodName(key);
  const abridged = `${sheet.apps.ofPod(pod)?.object.metadata.name ?? ''}${end}`;
  const short = end === name || abridged.length >= name.length ? name : abridged;
  return parts.has('full-names') ? [name, short, end] : [short, end];
}
