/** How each pod of a row looks, and what is written beside it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { BAD, GOOD, mix, SOFT, WARN } from '../../kit/colours.ts';
import { groupBy } from '../../kit/group-by.ts';
import type { Colour } from '../../kit/scene.ts';
import { doing, remove } from '../../kit/sheet/acts.ts';
import { type Tile, tileOf } from '../../kit/sheet/pods.ts';
import { isWaiting, takesRoom } from '../../kit/sheet/scheduling.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { TEXT as KIT } from '../../kit/sheet/text.ts';
import { SHARED, TEXT } from '../text.ts';
import { isOff } from './columns.ts';
import { isStoppedComponent } from './components.ts';
import { unreportedCrashes } from './crashes.ts';
import type { Row } from './rows.ts';
import { whyWaiting } from './verdicts.ts';

/** One or two lines. */
export type PodName = readonly [string, string?];

export interface ShownPod {
  readonly key: string;
  readonly pod: Pod;
  readonly tile: Tile;
  /** From the longest to the shortest, where it is not simply known by the end of its name. */
  readonly names?: readonly PodName[];
  /** What a click does instead of selecting it. */
  readonly control?: BoxOptions;
  /** Its revision, during a rollout. */
  readonly tag?: string;
  /** Any state but ready. */
  readonly word?: string;
  readonly tone: Colour;
  /** Requests fail there. */
  readonly isFailing: boolean;
  /** It is a ready endpoint of the row's open Service. */
  readonly isEndpoint: boolean;
}

/** The keys of a Service's ready endpoints. */
export function readyPods(state: ClusterState, service: string | undefined): Set<string | undefined> {
  const endpoints = service === undefined ? [] : endpointsOf(state, service);
  return new Set(endpoints.filter(({ isReady }) => isReady).map(({ pod }) => pod));
}

export function shownPods(
  sheet: Sheet,
  row: Row,
  service: string | undefined,
  failures: ReadonlyMap<string, string>,
  answering: ReadonlySet<string | undefined>,
): ShownPod[] {
  const ready = readyPods(sheet.state, service);
  // Pods of one controller wait for the same reason, and there may be thousands of them.
  const ownerOf = (pod: Pod): string | undefined => controllerOf(pod)?.uid ?? pod.metadata.uid;
  const waiting = groupBy(row.pods.filter(isWaiting), ownerOf);
  const reasons = new Map([...waiting].map(([owner, [first]]) => [owner, whyWaiting(sheet, first)]));
  const hasCrashed = unreportedCrashes(sheet);
  const whyDown = (pod: Pod): string | undefined =>
    isStoppedComponent(sheet.state, pod) ? SHARED.notRunning : hasCrashed(pod) ? TEXT.pod.crashed : undefined;
  return row.pods.map((pod) => {
    const key = keyIn(pod);
    const seen = tileOf(sheet, pod);
    const down = seen.state === 'ready' ? whyDown(pod) : undefined;
    const tile: Tile = down ? { ...seen, state: 'failing' } : seen;
    const revision = sheet.apps.revisionOf(pod);
    const age = revision ? (sheet.apps.ofPod(pod)?.revisions.indexOf(revision) ?? 0) : 0;
    const failure = failures.get(key);
    const placed = down ? { word: down, tone: BAD } : stateOf(sheet, pod, tile);
    const usual = isWaiting(pod) ? { word: reasons.get(ownerOf(pod)), tone: WARN } : placed;
    const own = usual.word === undefined && answering.has(key) ? { word: TEXT.pod.answers, tone: GOOD } : usual;
    return {
      key,
      pod,
      tile: age === 0 ? tile : { ...tile, colour: mix(tile.colour, Math.max(25, 65 - 20 * age), OLD_SHADE) },
      tag: revision?.tag,
      word: own.tone === BAD ? own.word : (failure ?? own.word),
      tone: failure === undefined ? own.tone : BAD,
      isFailing: failure !== undefined,
      isEndpoint: ready.has(key),
      control: sheet.isAskedFor(key) ? deletionOf(pod) : undefined,
    };
  });
}

export function deletionOf(pod: Pod): BoxOptions | undefined {
  if (pod.metadata.deletionTimestamp) return undefined;
  const label = KIT.deletePod(pod.metadata.name);
  return { action: doing(remove(keyIn(pod)), 'delete'), label, tooltip: label };
}

const OLD_SHADE = '#ffffff';

function stateOf({ state }: Sheet, pod: Pod, tile: Tile): Pick<ShownPod, 'word' | 'tone'> {
  const { text: status, look } = podState(pod);
  if (pod.metadata.deletionTimestamp !== undefined) return { word: 'Terminating', tone: SOFT };
  if (takesRoom(pod) && isOff(state, pod.spec.nodeName)) return { word: TEXT.causes['no-power'], tone: BAD };
  switch (tile.state) {
    case 'ready':
      return { tone: SOFT };
    case 'failing':
      return { word: status, tone: BAD };
    case 'unknown':
      return { word: TEXT.pod.unknown, tone: WARN };
    case 'unready':
      return { word: TEXT.pod.notReady, tone: WARN };
    default:
      return {
        word:
          status === 'Pending' || look === 'succeeded' || look === 'failed' || status.startsWith('Init:')
            ? status
            : TEXT.pod.starting,
        tone: SOFT,
      };
  }
}
