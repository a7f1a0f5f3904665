import { Host } from '../host.ts';
import type { FrameMessage, FromWorker } from '../protocol.ts';
import { RECORDED } from './recording.ts';

/** Half of a new cluster's objects, and none of them is drawn. */
const NOT_DRAWN = /^(Event|(Cluster)?Role(Binding)?)\//;

/** The first frame of the default cluster, without the objects that no diagram shows. */
export function record(): FrameMessage {
  const said: FromWorker[] = [];
  const host = new Host((message) => said.push(message), { now: () => 0, after: () => {} });
  host.receive({ type: 'create', options: RECORDED, speed: 'story', playing: true });
  const first = said.find((message) => message.type === 'frame');
  if (first === undefined) throw new Error('The worker shows no default cluster.');
  return { ...first, frame: { ...first.frame, objects: first.frame.objects.filter(([key]) => !NOT_DRAWN.test(key)) } };
}
