/** Checks that the picture of each stop draws what the stop is about, and nothing else, on a desk and on a phone. */
import type { Entry, StopData } from '../../lessons/format/calls.ts';
import { type Lesson, objectsAt, type Stop, shownAt, viewAt } from '../../lessons/format/lesson.ts';
import { hasPicture } from '../../lessons/format/stop-kinds.ts';
import { hidesEarlierCommands, narrowingAt, stagingOf } from '../../lessons/format/stop-picture.ts';
import { usedAt } from '../../lessons/format/used-objects.ts';
import type { Flaw } from '../../lessons/prove/flaw.ts';
import type { Observer, StopObserver } from '../../lessons/prove/proof.ts';
import { isCountedBy } from '../../lessons/review/subjects.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { isAddOn } from '../../model/apps/add-ons.ts';
import { isInEveryNamespace, isSystemKey, keyIn, splitKey } from '../../model/objects/keys.ts';
import { topOwnerOf } from '../../model/objects/top-owner.ts';
import { type ClusterState, objectsOf } from '../../model/state/cluster-state.ts';
import { leavesOf } from '../../model/steps/conditions.ts';
import { filled } from '../../model/steps/steps.ts';
import { mainUsers } from '../../model/traffic/requests.ts';
import { isLessonMap } from '../../model/view-addresses.ts';
import type { Box, Mark } from '../../scene/kit/scene.ts';
import { OF_THE_CLUSTER } from '../../scene/map/lesson/parts.ts';
import { ROOMS } from '../lesson-pictures.ts';
import { sceneAmong, type Views, type WatchedCluster, watchCluster } from '../scene.ts';

/** A task may be ticked off before the picture has followed. */
const FOLLOWS_WITHIN_MS = 10_000;

/** The cluster writes these itself. */
const RECORDS = ['Event', 'Lease', 'Endpoints', 'EndpointSlice', 'CSINode', 'IPAddress', 'PersistentVolume'];

interface Moment {
  /** What people have written into each object that has no owner, by its key. */
  readonly objects: ReadonlyMap<string, string>;
  readonly faults: number;
  /** As `Kind/name`. */
  readonly used: readonly string[];
  /** By device. */
  readonly pictures: Readonly<Record<string, Seen>>;
}

interface Seen {
  /** The objects that are drawn, and their owners. */
  readonly objects: readonly KubernetesObject[];
  readonly look: string;
}

export class SubjectCheck implements Observer {
  readonly flaws: Flaw[] = [];
  readonly #lesson: Lesson;
  readonly #watched: WatchedCluster;
  readonly #views: Views;

  constructor(lesson: Lesson, watched: WatchedCluster, views: Views) {
    this.#lesson = lesson;
    this.#watched = watched;
    this.#views = views;
  }

  onStop(index: number, { stop, names }: StopData, entry: Entry): StopObserver {
    const lesson = this.#lesson;
    const view = filled(viewAt(lesson, index), names);
    // These have a chart or a list of tasks of their own.
    if (view === undefined || !hasPicture(stop) || (stop.control ?? stop.outage ?? stop.exam)) return {};
    if (stop.question && isAboutToRecover(this.#watched))
      this.flaws.push([
        `stops[${index}].prepare`,
        'The question stops the clock while requests still fail for a moment.',
      ]);
    const narrow = narrowingAt(lesson, index, entry);
    const usedIn = usedAt(lesson, index, entry);
    const focus = {
      staging: stagingOf(filled(stop, names), {
        parts: { context: narrow === undefined },
        secrets: { before: hidesEarlierCommands(stop) ? entry.at : undefined },
      }),
      only: shownAt(lesson, index),
      choices: stop.choices,
      isLive: true,
    };
    const moments: Moment[] = [];
    const look = ({ cluster, state }: WatchedCluster = this.#watched): void => {
      cluster.publish();
      const shown = { cluster, state: narrow?.(state) ?? state };
      const pictures = Object.entries(ROOMS).map(([device, size]) => {
        const { boxes } = sceneAmong(this.#views, shown, { view, size, focus });
        return [device, { objects: drawnIn(state, boxes, view), look: lookOf(state, boxes) }];
      });
      const { faults } = state;
      moments.push({
        objects: writtenIn(state),
        faults: faults.length,
        used: usedIn(state),
        pictures: Object.fromEntries(pictures),
      });
    };
    const listed = objectsAt(lesson, index) ?? [];
    const flawsSoFar = (): Flaw[] =>
      Object.keys(ROOMS)
        .map((device) => flawsOn(device, moments, { stop: filled(stop, names), listed, isMap: isLessonMap(view) }))
        .find((own) => own.length > 0) ?? [];
    look();
    return {
      onNextTask: look,
      onEnd: () => {
        look();
        if (flawsSoFar().some(([path]) => path === 'view')) {
          const later = watchCluster(this.#watched.cluster.fork());
          later.cluster.advance(FOLLOWS_WITHIN_MS);
          look(later);
        }
        for (const [path, what] of flawsSoFar()) this.flaws.push([`stops[${index}].${path}`, what]);
      },
    };
  }
}

function isAboutToRecover({ cluster }: WatchedCluster): boolean {
  const servedIn = (one: typeof cluster): number => mainUsers(one.users())?.served?.percent ?? 100;
  if (servedIn(cluster) === 100) return false;
  const later = cluster.fork();
  later.advance(FOLLOWS_WITHIN_MS);
  return servedIn(later) === 100;
}

interface Shown {
  readonly stop: Stop;
  /** The stop's `objects`. */
  readonly listed: readonly string[];
  readonly isMap: boolean;
}

function flawsOn(device: string, moments: readonly Moment[], { stop, listed, isMap }: Shown): Flaw[] {
  const pictures = moments.map((moment) => moment.pictures[device] as Seen);
  const drawn = new Set(pictures.flatMap(({ objects }) => objects.map(keyIn)));
  const changed = [...new Set(moments.flatMap(({ objects }) => [...objects.keys()]))].filter(
    (key) => new Set(moments.map(({ objects }) => objects.get(key))).size > 1,
  );
  const isAmong = (names: readonly string[], key: string): boolean => {
    const { kind, name } = splitKey(key);
    return names.includes(kind) || names.includes(`${kind}/${name}`);
  };
  const flaws: Flaw[] = [];

  const conditions = leavesOf(stop.tasks?.flatMap(({ until }) => until) ?? (stop.do && stop.until) ?? []);
  const asksForText =
    conditions.length > 0 && conditions.every(({ output, ran, logs }) => (output ?? ran ?? logs) !== undefined);
  const hasChanged = changed.length > 0 || new Set(moments.map(({ faults }) => faults)).size > 1;
  // A goal with a `symptom` has that command's output above its picture, and the proof of the goal sees it change.
  const hasEffect = stop.goal ? stop.goal.symptom === undefined : hasChanged && !asksForText;
  if (hasEffect && new Set(pictures.map(({ look }) => look)).size === 1)
    flaws.push(['view', `On ${device}, the picture looks the same after the solution.`]);
  // Which objects matter is the secret of a goal.
  if (stop.goal || !(stop.tasks ?? stop.do)) return flaws;

  // With `do`, a close-up may show only the effect of a write, and a cluster that is created writes many objects itself.
  if (!stop.tasks && (!isMap || moments[0]?.objects.size === 0)) return flaws;

  // A list without `used` is the author's own choice, with which a puzzle can hide its culprit.
  const isChosen = listed.length > 0 && !listed.includes('used') && !listed.includes('all');
  const subjects = changed.filter((key) => !OF_THE_CLUSTER.test(key) && (!isChosen || isAmong(listed, key)));
  const missing = subjects.filter((key) => !drawn.has(key));
  // A close-up has room for only one of them, or for what they act on.
  const hasCounted = pictures.some(({ objects }) => objects.some((object) => isCountedBy(conditions, object)));
  const hasOne = hasCounted || missing.length < subjects.length;
  if (missing.length > 0 && (isMap || !hasOne))
    flaws.push(['view', `On ${device}, the picture lacks what the solution changes: ${missing.join(', ')}`]);

  const used = [...listed, ...moments.flatMap((moment) => moment.used)];
  const own = new Set(moments.flatMap(({ objects }) => [...objects.keys()]));
  const unused = [...drawn].filter((key) => own.has(key) && splitKey(key).namespace !== '' && !isAmong(used, key));
  // What `do` leaves alone may be the point of its stop, as with an app that keeps running during an upgrade.
  if (isMap && stop.tasks && unused.length > 0)
    flaws.push(['objects', `On ${device}, the map has what the stop does not use: ${unused.join(', ')}`]);
  return flaws;
}

/** Without the cluster's own objects, and without the namespaces of add-ons. */
function writtenIn(state: ClusterState): Map<string, string> {
  const kinds = state.kinds().filter((kind) => !RECORDS.includes(kind));
  const keys = kinds.flatMap((kind) => state.keysOfKind(kind)).filter((key) => !isSystemKey(key));
  const all = objectsOf(state, keys);
  const ofAddOns = new Set(all.filter(isAddOn).map(({ metadata }) => metadata.namespace));
  const isOwn = (object: KubernetesObject): boolean => {
    const { namespace, name, labels } = object.metadata;
    const isOfAddOn = namespace !== 'default' && ofAddOns.has(namespace ?? labels?.['app.kubernetes.io/name'] ?? name);
    return !isOfAddOn && object.metadata.ownerReferences === undefined && !isInEveryNamespace(keyIn(object));
  };
  return new Map(all.filter(isOwn).map((object) => [keyIn(object), writtenOf(object)]));
}

function writtenOf(object: KubernetesObject): string {
  const { metadata, status: _, ...content } = object as KubernetesObject & { status?: unknown };
  // A restart ends where it began.
  const written = JSON.stringify([metadata.labels, metadata.deletionTimestamp !== undefined, content]);
  return written.replace(/,?"annotations":\{"kubectl.kubernetes.io\/restartedAt":"[^"]*"\},?/, '').replaceAll(',', '');
}

/** A close-up whose address names an object is a picture of it, whatever its boxes are called. */
function drawnIn(state: ClusterState, boxes: readonly Box[], view: string): KubernetesObject[] {
  const keys = boxes.flatMap(({ id, aliases = [], pods = [], selects }) => [
    id,
    ...aliases,
    ...pods,
    ...(selects?.type === 'object' ? [selects.key] : []),
    ...(selects?.type === 'machine' ? [`Node//${selects.name}`] : []),
  ]);
  const objects = objectsOf(state, [view.split('/').slice(2).join('/'), ...keys]);
  return objects.flatMap((one) => [one, topOwnerOf(state, one)]);
}

/**
 * The words and the colours of a picture, without what changes by itself: the places of things, clocks, the generated
 * names of pods, and the node that has answered the last request.
 */
function lookOf(state: ClusterState, boxes: readonly Box[]): string {
  const wordsOf = (mark: Mark, { id }: Box): string => {
    if (mark.type === 'rect') return `${mark.fill} ${mark.stroke} ${mark.isDashed}`;
    if (mark.type !== 'text' || (id === 'browser' && state.machineNames().some((one) => mark.text.includes(one))))
      return '';
    return /[-…][b-z\d]{5}$|\d:\d\d/.test(mark.text) ? '' : mark.text;
  };
  const words = boxes.flatMap((box) => box.marks.map((mark) => wordsOf(mark, box)));
  return words.filter(Boolean).sort().join('\n');
}
