/** Plays a lesson without showing it, and keeps two pictures of each stop: before it begins, and when it is reached. */

import { openLine } from '../../../client/client.ts';
import type { Lesson, Stop } from '../../../lessons/format/lesson.ts';
import { lessonSteps } from '../../../lessons/walk/lesson-steps.ts';
import type { PrintedLine } from '../../../model/steps/printed-lines.ts';
import type { Files } from '../../../model/steps/steps.ts';
import { FIRST_VIEW } from '../../../model/view-addresses.ts';
import { Replay } from '../../../replay/replay.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { combined, type Staging } from '../../../scene/kit/staging.ts';

export interface HandoutPage {
  readonly stop: Stop;
  readonly before?: Scene;
  readonly reached?: Scene;
  readonly files?: Files;
  readonly printed?: readonly PrintedLine[];
  readonly value?: number;
}

/** On A4 or Letter, the smallest text then has about 7 points. */
const SIZE = { width: 920, height: 440 };

/** Calls `show` whenever there is another picture. */
export async function drawSheets(
  lesson: Lesson,
  show: (sheets: HandoutPage[], done: number) => void,
  signal: AbortSignal,
  size = SIZE,
  also?: Staging,
): Promise<void> {
  const sheets: HandoutPage[] = lesson.stops.map((stop) => ({ stop }));
  const replay = new Replay(openLine, signal);
  try {
    for await (const { index, stop, phase, view, focus, files, printed, value, done } of lessonSteps(replay, lesson)) {
      const scene = await replay.scene(
        view ?? FIRST_VIEW,
        { ...focus, staging: combined(focus.staging, also), hasControls: false },
        size,
      );
      sheets[index] = { files, ...sheets[index], stop, printed, value, [phase]: scene };
      show([...sheets], done);
    }
  } finally {
    replay.close();
  }
}
