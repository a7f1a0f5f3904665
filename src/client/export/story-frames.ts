/** The frames of a video: each step's messages travel at the pace of the page, and then its sentence stands to be read. */

import { viewFor } from '../../model/view-addresses.ts';
import type { Replay } from '../../replay/replay.ts';
import type { Step } from '../../replay/steps.ts';
import { progressOf, whatIsSaid } from '../../scene/health/what-is-said.ts';
import { Beads } from '../../scene/kit/beads.ts';
import { captionFor } from '../../scene/kit/caption.ts';
import type { Focus } from '../../scene/kit/focus.ts';
import type { Size } from '../../scene/kit/geometry.ts';
import { hopMarks, showsHops } from '../../scene/kit/hops.ts';
import { beadMarks, flightMarks, pathsIn, withMarks } from '../../scene/kit/motion.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { type Pace, readingMs } from '../../words/reading-time.ts';
import { Motion } from '../../worker/playback/pace.ts';
import { Glides } from './glides.ts';
import type { MovieFrame } from './movie.ts';

export interface Filming {
  readonly view: string;
  /** What the reader has folded or selected. A step adds its own. */
  readonly focus: Focus;
  readonly size: Size;
  readonly frameMs: number;
  readonly pace: Pace;
}

/** As on the stage, the boxes follow the cluster less often than the messages move. */
const REDRAW_MS = 120;
/** The picture before anything happens. */
const OPENING_MS = 1_000;
/** Only for the progress bar. */
const USUAL_MOTION_MS = 3_000;

export async function* storyFrames(
  replay: Replay,
  steps: Iterable<Step> | AsyncIterable<Step>,
  { view, focus, size, frameMs, pace }: Filming,
): AsyncGenerator<MovieFrame> {
  const { state } = replay;
  const beads = new Beads();
  const glides = new Glides();
  let done: number | undefined;
  for await (const step of steps) {
    const { beat, captionOfWait } = step;
    const caption = step.caption && captionFor(viewFor(step.view ?? view, state), step.caption);
    const draw = async (own = step.focus): Promise<Scene> => {
      const scene = await replay.scene(step.view ?? view, { ...focus, ...own }, size);
      beads.show(scene);
      glides.show(scene, step.view);
      return scene;
    };
    if (beat !== undefined) {
      const captionNow = (): Step['caption'] =>
        whatIsSaid({ step: { beat, progress: progressOf(beat, state) } }).voice === 'wait' ? captionOfWait : caption;
      if (done === undefined) {
        await draw({ only: step.focus.only });
        yield { scene: glides.after(0), caption: captionNow(), ms: OPENING_MS, done: 0 };
      }
      let scene = await draw();
      let pathBetween = pathsIn(scene);
      const isOneByOne = showsHops(scene);
      const motion = new Motion(beat, state.now, step.to, isOneByOne);
      const before = done ?? 0;
      for (let [spentMs, drawnMs] = [0, 0]; state.now < motion.to; spentMs += frameMs, drawnMs += frameMs) {
        await replay.pass(motion.after(frameMs));
        beads.hear(state);
        if (drawnMs >= REDRAW_MS) {
          scene = await draw();
          pathBetween = pathsIn(scene);
          drawnMs = 0;
        }
        const marks = [
          ...(isOneByOne
            ? hopMarks(beat.hops, state.now, scene, pathBetween)
            : flightMarks(beat.messages, pathBetween, state)),
          ...beads.at(state.now, motion.rate).flatMap(beadMarks),
        ];
        yield {
          scene: withMarks(glides.after(frameMs), marks),
          caption: captionNow(),
          ms: frameMs,
          done: before + (step.done - before) * Math.min(1, spentMs / USUAL_MOTION_MS),
        };
      }
    }
    await draw();
    done = step.done;
    const text = caption?.lines.map((line) => line.text).join(' ') ?? '';
    let leftMs = text === '' ? 0 : readingMs(text, pace, beat);
    for (; glides.isMoving; leftMs -= frameMs) yield { scene: glides.after(frameMs), caption, ms: frameMs, done };
    if (text !== '') yield { scene: glides.after(0), caption, ms: Math.max(leftMs, frameMs), done };
  }
}
