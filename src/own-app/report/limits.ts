/** The apps that a drill refuses at once, because it would wait for minutes for pods that can never run. */

import type { PodExcess } from '../../model/import/protocol.ts';
import { TEXT } from './words.ts';

export class DrillRefusal extends Error {}

export function refuseTooManyPods(excess: PodExcess | undefined): void {
  if (excess) throw new DrillRefusal(TEXT.tooManyPods({ ...excess }));
}
