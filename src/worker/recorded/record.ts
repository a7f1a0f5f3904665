/**
 * At 1.6 Mbit/s, three seconds bring about 500 kB, and the engine alone is larger. So the build records the full page's
 * first frame here, and the first visit's opening in src/server/headless/record-visit.ts. The engine then gets the same acts
 * at the same virtual times, and is shown when it has reached the moment that the recording shows.
 *
 * The engine is hundreds of small modules, and the default cluster needs most of them, so no split brings it near
 * that. A recorded snapshot saves the worker a quarter of a second, but its 81 kB take longer than that to load.
 * Brotli saves a sixth, but only on hosts that offer it, and browsers ask for it only over HTTPS.
 */
import { loadAllParts } from '../../engine/parts.ts';
import type { FrameMessage, FromWorker } from '../../model/channel/messages.ts';
import { Host } from '../host.ts';
import { RECORDED } from './recording.ts';

/** Half of a new cluster's objects, and none of them is drawn. */
const NOT_DRAWN = /^(Event|(Cluster)?Role(Binding)?)\//;

/** The first frame of the default cluster, without the objects that no diagram shows. */
export function record(hasShop = false): FrameMessage {
  loadAllParts();
  const said: FromWorker[] = [];
  const host = new Host((message) => said.push(message), { now: () => 0, after: () => {} });
  host.receive({ type: 'create', options: RECORDED, hasShop, speed: 'story', playing: true });
  const first = said.find((message) => message.type === 'frame');
  if (first === undefined) throw new Error('The worker shows no default cluster.');
  return { ...first, frame: { ...first.frame, objects: first.frame.objects.filter(([key]) => !NOT_DRAWN.test(key)) } };
}
