import type { Lesson } from '../../model/lessons/lesson.ts';
import { withFewerFrames } from '../fewer-frames.ts';
import { Host } from '../host.ts';
import type { FrameMessage, FromWorker } from '../protocol.ts';
import { actText, RECORDED, type Recording } from './recording.ts';

/** Half of a new cluster's objects, and none of them is drawn. */
const NOT_DRAWN = /^(Event|(Cluster)?Role(Binding)?)\//;

/** Runs the default cluster through the first step of a lesson's first act, on a clock that never waits. */
export function record({ stops, files = {} }: Lesson): Recording {
  const stop = stops.find((one) => one.do !== undefined);
  if (stop === undefined) throw new Error('The first visit has no act to record.');
  const said: [number, FromWorker][] = [];
  const timers: { readonly at: number; readonly call: () => void }[] = [];
  let now = 0;
  const host = new Host(
    withFewerFrames(
      (message) => said.push([now, message]),
      () => now,
    ),
    {
      now: () => now,
      after: (ms, call) => void timers.push({ at: now + ms, call }),
    },
  );
  host.receive({ type: 'create', options: RECORDED, speed: 'story', playing: true });
  const first = said.splice(0).find(([, { type }]) => type === 'frame')?.[1] as FrameMessage | undefined;
  if (first === undefined) throw new Error('The worker shows no default cluster.');
  const stopData = { stop, files, names: {} };
  host.receive({ type: 'query', id: 0, query: { ask: 'lesson', call: 'act', with: { stopData, isStill: false } } });
  for (let timer = timers.shift(); timer !== undefined; timer = timers.shift()) {
    now = timer.at;
    timer.call();
  }
  const objects = first.frame.objects.filter(([key]) => !NOT_DRAWN.test(key));
  return { first: { ...first, frame: { ...first.frame, objects } }, act: actText(stopData), step: said };
}
