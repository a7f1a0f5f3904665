/** How the plain map names a pod, and what it says of it. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { podState } from '../../../model/pods/pod-status.ts';
import { destinationsOf, mainUsers } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import { BAD, SOFT } from '../../kit/colours.ts';
import { Evictions } from '../../kit/evictions.ts';
import { shortPodName, type TileState, tileOf } from '../../kit/sheet/pods.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Note } from '../contents/notes.ts';
import { deletionOf, type PodName, readyPods, type ShownPod } from '../contents/pod-looks.ts';
import type { Row } from '../contents/rows.ts';
import { justMade } from './cards.ts';
import type { Cast } from './cast.ts';
import { reportsReady } from './message.ts';
import { PLAIN } from './text.ts';

/** Those of a row's pods that are on a node. `service` is its open Service. */
export function plainPods(sheet: Sheet, cast: Cast, { pods }: Row, service: string | undefined): ShownPod[] {
  const { state } = sheet;
  const ready = readyPods(state, service);
  const untold = new Set(justMade(sheet));
  const hasWords = !cast.has('apiserver');
  // Where the plug is the one thing to try, a click on a pod must not delete it.
  const isDeletable = sheet.canAct && cast.has('kubectl');
  return pods
    .filter((pod) => pod.spec.nodeName && !untold.has(keyIn(pod)))
    .map((pod) => {
      const key = keyIn(pod);
      const { words, colour = SOFT } = (hasWords && remarkOn(sheet, pod)) || {};
      return {
        key,
        pod,
        tile: { ...tileOf(sheet, pod), state: stateOnNode(sheet, pod) },
        names: hasWords && !(words && sheet.choice('names')) ? namesOf(sheet, pod) : [],
        tag: cast.isAskedFor('objects') ? sheet.apps.revisionOf(pod)?.tag : undefined,
        word: words,
        tone: colour,
        isFailing: false,
        isEndpoint: ready.has(key),
        control: isDeletable || sheet.isAskedFor(key) ? deletionOf(pod) : undefined,
      };
    });
}

/** A shorter form shows where it was cut, because an app's name alone would not work in a command. */
function namesOf(sheet: Sheet, pod: Pod): PodName[] {
  if (sheet.choice('names') !== undefined) return [['Pod']];
  const { name } = pod.metadata;
  const app = sheet.apps.ofPod(pod)?.object.metadata.name ?? name;
  const end = shortPodName(keyIn(pod));
  const [first, second] = end === name ? [name] : [app, end];
  const short = first + (second ?? '');
  // Nobody copies a whole name from a slide.
  const longest = sheet.focus.guided?.isPresented ? short : name;
  return [[`Pod ${longest}`], [`Pod ${short}`], [short], [first, second], [first]];
}

function remarkOn(sheet: Sheet, pod: Pod): Note | undefined {
  if (sheet.choice('names') === undefined) {
    const words = troubleOf(sheet, pod);
    return words === undefined ? undefined : { words, colour: BAD };
  }
  const left = new Evictions(sheet.state).countdown([{ name: pod.spec.nodeName ?? '' }]);
  return left ? { words: PLAIN.waitsFor(left), colour: BAD } : undefined;
}

/** Whether a pod counts as ready, but turns customers away because its program is still starting. */
function isLoading(sheet: Sheet, pod: Pod): boolean {
  const key = keyIn(pod);
  const fails = destinationsOf(sheet.state, mainUsers(sheet.state.users)).some((end) => end.pod === key && end.isBad);
  return fails && tileOf(sheet, pod).state === 'ready' && sheet.ask('isLoading', { pod: key }) === true;
}

/** What is wrong with a pod, in the words of `kubectl get pods` where it has any. */
export function troubleOf(sheet: Sheet, pod: Pod): string | undefined {
  if (isLoading(sheet, pod)) return PLAIN.loading;
  const { state } = tileOf(sheet, pod);
  const status = podState(pod).text;
  if (state === 'unready' && status === 'Running') return PLAIN.notReady;
  return state === 'failing' || status.startsWith('Init:') ? status : undefined;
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
