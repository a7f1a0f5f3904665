/** Without the control plane there is room to say what each pod is, and how it is. */
import type { Pod } from '../../../../model/api/generated/types.ts';
import { isSystemKey, keyIn } from '../../../../model/keys.ts';
import { podState } from '../../../../model/pod-status.ts';
import { destinationsOf, mainUsers } from '../../../../model/requests.ts';
import { BAD, GOOD, SOFT } from '../../../kit/colours.ts';
import { shorten, textWidth } from '../../../kit/drawing/measure.ts';
import { Evictions } from '../../../kit/evictions.ts';
import { bottom, centre, type Point, point } from '../../../kit/geometry.ts';
import { shifted } from '../../../kit/sheet/marks.ts';
import { tileOf } from '../../../kit/sheet/pods.ts';
import { pill } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { named, SMALL, text } from '../../../kit/sheet/type.ts';
import type { PodPlace } from './nodes.ts';
import { TEXT } from './text.ts';

const NAME = { size: SMALL, isBold: true };
const LEAST_ROOM = 48;
/** The form of a name for which one line is too short. */
const SPLIT = 2;

const fitsIn = (width: number, words: string): boolean => textWidth(words, NAME) <= width;

/** With the choice `newSince`, a time, the pods that were created after it say so. */
export function namePods(sheet: Sheet, pods: ReadonlyMap<string, PodPlace>): void {
  const since = Number(sheet.choice('newSince'));
  const lives = Number.isNaN(since) ? [] : (sheet.ask('podLives', { namespace: 'default', prefix: '' }) ?? []);
  const places = [...pods].flatMap(([key, area]) => {
    const [pod, width] = [sheet.state.object<Pod>(key), area.room];
    if (pod === undefined || width < LEAST_ROOM) return [];
    const forms = namesOf(sheet, pod);
    const form = forms.findIndex((one) => fitsIn(width, one));
    const at = point(centre(area).x, bottom(area) + 20);
    return { key, pod, at, width, forms, form: form < 0 ? SPLIT : form, app: sheet.apps.ofPod(pod) };
  });
  // The pods of one app are named alike. If one name takes two lines, so do all that are shortened.
  const isAnySplit = places.some(({ form, forms }) => form === SPLIT && forms.length > 1);
  const labels = places.map((place) => {
    const form = Math.max(...places.map((other) => (other.app === place.app ? other.form : 0)));
    return { ...place, name: form > 0 && isAnySplit ? undefined : place.forms[form] };
  });
  const haveKind = labels.every(({ name, width }) => name !== undefined && fitsIn(width, `Pod ${name}`));
  const haveEnd = labels.every(({ pod, width }) => textWidth(endOf(pod), { size: SMALL }) <= width);
  for (const { key, pod, at, width, name, forms, app } of labels) {
    const isNew = lives.some((life) => life.key === key && (life.createdAt ?? 0) > since);
    const status = statusOf(sheet, pod);
    const left = sheet.choice('names') && new Evictions(sheet.state).countdown([{ name: pod.spec.nodeName ?? '' }]);
    if (left) {
      sheet.add(`word/${key}`, text(at, TEXT.waitsFor(left), { width, colour: BAD, isBold: true }));
      continue;
    }
    if (sheet.choice('names') !== undefined) {
      sheet.add(
        `word/${key}`,
        text(at, isNew ? TEXT.isNew : 'Pod', { width, colour: isNew ? GOOD : SOFT, isBold: isNew }),
      );
      continue;
    }
    // Where one line is too short, the app's name stands above the end of the pod's.
    const first = name ?? shorten(app?.object.metadata.name ?? pod.metadata.name, NAME, width);
    const end = haveEnd && name === undefined && forms.length > 1 ? endOf(pod) : '';
    const below = shifted(at, 0, 22);
    sheet.add(`word/${key}`, [
      haveKind ? named(at, 'Pod', first, { width, size: SMALL }) : text(at, first, { width, ...NAME, isName: true }),
      status !== undefined && fitsIn(width, status)
        ? text(below, status, { width, colour: BAD, isBold: true })
        : text(below, end, { width, colour: SOFT, isName: true }),
    ]);
  }
}

const endOf = ({ metadata }: Pod): string => `…${metadata.name.slice(-5)}`;

/** Its name, and a shorter form that shows where it was cut. An app's name alone would not work in a command. */
function namesOf({ apps }: Sheet, pod: Pod): string[] {
  const { name } = pod.metadata;
  const app = apps.ofPod(pod)?.object.metadata.name ?? name;
  return app === name ? [name] : [name, app + endOf(pod)];
}

/** Whether a pod counts as ready, but turns customers away because its program is still starting. */
export function isLoading(sheet: Sheet, pod: Pod): boolean {
  const key = keyIn(pod);
  const fails = destinationsOf(sheet.state, mainUsers(sheet.state.users)).some((end) => end.pod === key && end.isBad);
  return fails && tileOf(sheet, pod).state === 'ready' && sheet.ask('isLoading', { pod: key }) === true;
}

/** What is wrong with a pod, in the words of `kubectl get pods` where it has any. */
export function statusOf(sheet: Sheet, pod: Pod): string | undefined {
  if (isLoading(sheet, pod)) return TEXT.loading;
  const { state } = tileOf(sheet, pod);
  const status = podState(pod).text;
  if (state === 'unready' && status === 'Running') return TEXT.notReady;
  return state === 'failing' || status.startsWith('Init:') ? status : undefined;
}

/** Pods that have no node would not be in the picture at all. */
export function addWaiting(sheet: Sheet, at: Point, width: number): void {
  const { length } = sheet.state.unboundPods().filter((key) => !isSystemKey(key));
  if (length > 0)
    sheet.add('waiting', pill(at, TEXT.waiting(length), { width, align: 'start' }), {
      layer: 'control',
    });
}
