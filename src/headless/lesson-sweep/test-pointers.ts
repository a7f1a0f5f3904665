/** Checks that what a lesson points at is in its picture, in the room that the pages of Learn give it. */
import type { Entry, StopData } from '../../lessons/format/calls.ts';
import { type Lesson, shownAt, startOf, viewAt } from '../../lessons/format/lesson.ts';
import { narrowingAt } from '../../lessons/format/stop-picture.ts';
import type { Flaw } from '../../lessons/prove/flaw.ts';
import type { Observer, StopObserver } from '../../lessons/prove/proof.ts';
import { isPartNamed } from '../../model/shown-parts.ts';
import { filled } from '../../model/steps/steps.ts';
import type { Box } from '../../scene/kit/scene.ts';
import { sceneAmong, type Views, type WatchedCluster } from '../scene.ts';

/** The room that the picture of a chapter has on a laptop. */
const CHAPTER_SIZE = { width: 760, height: 500 };
/** The room that a challenge has for its picture in a window of 1280 by 720. */
const CHALLENGE_SIZE = { width: 608, height: 400 };

/** A stop's button and the evidence for its answer are in the picture, and what is marked is printed. */
export class EvidenceCheck implements Observer {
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
    const { tasks, question, control, buttonAt, look: points } = filled(stop, names);
    const { look = [], mark, view: viewOfEvidence } = question?.evidence ?? {};
    const lookFor = (field: string, parts: readonly string[], view = filled(viewAt(lesson, index), names)): void => {
      const { cluster, state } = this.#watched;
      const narrow = narrowingAt(lesson, index, entry);
      const focus = { only: shownAt(lesson, index), points, staging: { parts: { context: narrow === undefined } } };
      cluster.publish();
      const shown = { cluster, state: narrow?.(state) ?? state };
      const { boxes } = sceneAmong(this.#views, shown, { view, size: CHAPTER_SIZE, focus });
      this.flaws.push(...absent(`stops[${index}].${field}`, parts, boxes));
    };
    if (buttonAt !== undefined) lookFor('buttonAt', [buttonAt]);
    let isPrinted = false;
    return {
      onRun({ printed }, value) {
        if (mark && value === (control && (control.asked ?? startOf(control))))
          isPrinted = printed.some(({ text, isCommand }) => !isCommand && text.includes(mark));
      },
      onEnd: () => {
        if (mark && tasks === undefined && !isPrinted)
          this.flaws.push([`stops[${index}].question.evidence.mark`, `"${mark}" is not printed.`]);
        if (tasks === undefined ? !control : look.length > 0) lookFor('question.evidence.look', look, viewOfEvidence);
      },
    };
  }
}

/** A challenge has a picture of its symptom, and one with all that its cause points at. */
export class CauseCheck implements Observer {
  readonly flaws: Flaw[] = [];
  readonly #watched: WatchedCluster;
  readonly #views: Views;

  constructor(watched: WatchedCluster, views: Views) {
    this.#watched = watched;
    this.#views = views;
  }

  onStop(index: number, { stop, names }: StopData): StopObserver {
    if (index > 0) return {};
    const boxesIn = (view?: string, only?: readonly string[]): readonly Box[] =>
      sceneAmong(this.#views, this.#watched, { view, size: CHALLENGE_SIZE, focus: { only } }).boxes;
    if (!stop.view?.startsWith('idea/'))
      this.flaws.push(['stops[0].view', 'A map says what is wrong. Use the picture of an idea.']);
    else if (boxesIn(filled(stop.view, names), stop.show).some(({ id }) => /^(lack|failure)/.test(id)))
      this.flaws.push(['stops[0].view', 'The picture does not show the symptom.']);
    const { view, look = [] } = filled(stop.goal?.cause, names) ?? {};
    const path = 'stops[0].goal.cause.look';
    if (look.length === 0) this.flaws.push([path, 'The cause points at nothing.']);
    this.flaws.push(...absent(path, look, boxesIn(view)));
    return {};
  }
}

const absent = (path: string, parts: readonly string[], boxes: readonly Box[]): Flaw[] =>
  parts
    .filter((part) => !boxes.some((box) => isPartNamed([part], box)))
    .map((part) => [path, `${part} is not in the picture, which has: ${boxes.map(({ id }) => id).join(' ')}`]);
