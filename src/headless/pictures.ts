/** The picture of a lesson or a saved run at one of its steps, without a browser. */

import type { Lesson } from '../lessons/format/lesson.ts';
import { lessonSteps } from '../lessons/walk/lesson-steps.ts';
import type { Telling } from '../model/protocol/story.ts';
import type { Run } from '../model/runs/run.ts';
import { FIRST_VIEW } from '../model/view-addresses.ts';
import { Replay } from '../replay/replay.ts';
import { beginningsOf, type Step, storySteps } from '../replay/steps.ts';
import { type Caption, captionOfScene } from '../scene/kit/caption.ts';
import type { Scene } from '../scene/kit/scene.ts';
import { openEngine } from '../worker/open.ts';
import { drawn, type Framing } from './framing.ts';
import { PictureError } from './picture-error.ts';

export interface Rendering {
  readonly scene: Scene;
  readonly caption?: Caption | string;
  /** What the reader should know, although there is a picture. */
  readonly warnings?: readonly string[];
  /** What an import has chosen, assumed and left out. */
  readonly notes?: readonly string[];
}

export interface Wanted extends Framing {
  /** A number from 1, or the name of a lesson's stop. 0 is the moment before the first step. Without it, the end. */
  readonly step?: string;
}

export async function inReplay<Result>(draw: (replay: Replay) => Promise<Result>): Promise<Result> {
  const replay = new Replay(({ hear }) => ({ post: openEngine(hear), close: () => {} }));
  try {
    return await draw(replay);
  } finally {
    replay.close();
  }
}

/** The place of the wanted step among these, from 1. */
export function placeOfStep(step: string, names: readonly string[]): number {
  const named = names.findIndex((name) => name.toLowerCase() === step.toLowerCase());
  if (/^\d+$/.test(step) && Number(step) <= names.length) return Number(step);
  if (named >= 0) return named + 1;
  const list = ['the beginning', ...names].map((name, i) => `\n${String(i).padStart(4)}  ${name}`);
  throw new PictureError(`There is no step "${step}". The steps are:${list.join('')}`);
}

export const pictureOfLesson = (lesson: Lesson, wanted: Wanted): Promise<Rendering> =>
  inReplay(async (replay) => {
    const names = lesson.stops.map(({ name }) => name);
    const place = wanted.step === undefined ? names.length : placeOfStep(wanted.step, names);
    for await (const { index, phase, view = FIRST_VIEW, focus, caption } of lessonSteps(replay, lesson)) {
      if (place > 0 && (index + 1 < place || phase !== 'reached')) continue;
      return { scene: await drawn(replay, wanted, view, focus), caption: withoutNote(caption) };
    }
    throw new PictureError('This lesson has no steps.');
  });

/** A picture that stands alone does not say which step of how many it is. */
export const withoutNote = (caption: Caption | undefined): Caption | undefined =>
  caption?.lines.length ? { lines: caption.lines } : undefined;

export interface SavedView {
  readonly view?: string;
  readonly layers?: string;
  readonly telling?: Telling;
}

export const pictureOfRun = (
  run: Run,
  { view = FIRST_VIEW, layers, telling }: SavedView,
  wanted: Wanted,
): Promise<Rendering> =>
  inReplay(async (replay) => {
    const { missed = [] } = await replay.load({ ...run, shown: undefined }).catch((error: Error) => {
      throw new PictureError(`This run cannot be replayed: ${error.message}`);
    });
    const warnings = missed.map(({ act, why }) => `"${act}" worked when the run was saved, and fails now: ${why}`);
    const step = await goToStep(replay, beginningsOf(run), wanted, telling);
    const scene = await drawn(replay, { ...wanted, layers: wanted.layers ?? layers }, view, step?.focus);
    return { scene, caption: withoutNote(step?.caption) ?? captionOfScene(scene), warnings };
  });

export async function goToStep(
  replay: Replay,
  beginnings: number[],
  { step }: Wanted,
  telling: Telling = 'gist',
): Promise<Step | undefined> {
  if (step === undefined) return undefined;
  const steps = await storySteps(replay, beginnings, telling);
  const names = steps.map(({ caption }) => caption?.lines[0]?.text ?? '');
  const found = steps[placeOfStep(step, names) - 1];
  await replay.seek(found?.to ?? 0);
  return found;
}
