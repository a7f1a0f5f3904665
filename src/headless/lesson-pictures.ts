/** Looks at the pictures of a lesson as a reader on a desk and on a phone would. */
import type { Entry, StopData } from '../lessons/format/calls.ts';
import { controlsOf, type Lesson, shownAt, viewAt } from '../lessons/format/lesson.ts';
import { besideTask, narrowingAt } from '../lessons/format/stop-picture.ts';
import type { Flaw } from '../lessons/prove/flaw.ts';
import type { Observer, StopObserver } from '../lessons/prove/proof.ts';
import { isNamed } from '../model/shown-parts.ts';
import { filled } from '../model/steps/steps.ts';
import { isLessonMap, isMap, isViewAddress } from '../model/view-addresses.ts';
import type { Box } from '../scene/kit/scene.ts';
import { illustration } from '../scene/kit/staging.ts';
import { answered, type Views, type WatchedCluster, watchCluster } from './scene.ts';

export const ROOMS = { 'a desk': { width: 760, height: 660 }, 'a phone': { width: 388, height: 460 } };

/** A control may be meant for a reader who has done nothing for this long. */
const DAWDLES_MS = 15 * 60_000;

/** The boxes of a picture at the beginning of a stop, between its tasks, at its end, and after dawdling. */
type Moments = (readonly Box[])[];

const NO_IDEA: Flaw = [
  'touch',
  'Only the map and the picture of an idea have controls. Set "view" to one, or remove "touch".',
];

export class PictureCheck implements Observer {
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
    const report = (found: readonly Flaw[]): void => {
      for (const [path, what] of found) this.flaws.push([`stops[${index}].${path}`, what]);
    };
    const touch = controlsOf(stop);
    const address = filled(viewAt(lesson, index) ?? '', names);
    if (
      !(address.startsWith('idea/') || (isMap(address) && touch.length > 0)) ||
      !isViewAddress(address) ||
      (stop.control ?? stop.exam)
    ) {
      if (touch.length > 0) report([NO_IDEA]);
      return {};
    }
    const view = this.#views(address);
    const staging = (isLessonMap(address) ? besideTask : illustration)(['*', ...touch]);
    const focus = { staging, choices: stop.choices, only: shownAt(lesson, index), hasControls: false, isLive: true };
    const rooms = Object.entries(ROOMS).map(([device, size]) => ({ device, size, moments: [] as Moments }));
    const look = ({ cluster, state }: WatchedCluster = this.#watched): void => {
      cluster.publish();
      const shown = { cluster, state: narrowingAt(lesson, index, entry)?.(state) ?? state };
      for (const { size, moments } of rooms) moments.push(answered(view, shown, focus, size).boxes);
    };
    const flawsSoFar = (): Flaw[] =>
      rooms.map(({ device, moments }) => ofMoments(moments, touch, device)).find((own) => own.length > 0) ?? [];
    const idle = stop.touch && this.#watched.cluster.fork();
    look();
    return {
      onNextTask: look,
      onEnd() {
        look();
        if (idle && flawsSoFar().length > 0) {
          const later = watchCluster(idle);
          idle.advanceTo(idle.now + DAWDLES_MS);
          look(later);
        }
        report(flawsSoFar());
      },
    };
  }
}

function ofMoments(moments: Moments, touch: readonly string[], device: string): Flaw[] {
  const cards = (id: string): Box[] => moments.flat().filter((box) => box.id === id);
  const [failure] = cards('failure');
  if (failure) return [['view', failure.label ?? '']];
  const lacks = cards('lack');
  if (lacks.length === moments.length)
    return [['view', `The picture has nothing to show at any time in this stop. It says: ${lacks[0]?.label}`]];
  const controls = [...new Set(moments.flat().flatMap(({ id, action }) => (action ? id : [])))];
  const offered = controls.length > 0 ? `Its controls are: ${controls.slice(0, 30).join(', ')}.` : 'It has none.';
  return touch
    .filter((name) => !controls.some((id) => isNamed([name], id)))
    .map((name) => ['touch', `On ${device}, the picture of this stop has no control "${name}". ${offered}`]);
}
