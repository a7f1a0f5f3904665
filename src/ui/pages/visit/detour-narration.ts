/** Off the script, the narrator counts what works, and adds what free play says of the same app. */

import type { Diagnosis } from '../../../model/protocol/diagnosis.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { troubleOf } from '../../../scene/health/at-rest.ts';
import type { Narration } from './narration.ts';
import { outageOf } from './outage.ts';
import { TEXT } from './text.ts';

export function detourNarrationOf(mirror: Mirror, { apps, findings }: Diagnosis): Narration {
  const { off } = outageOf(mirror);
  // The cluster's health is left out. It counts the control plane's node and its pods, which the opening does not draw.
  const trouble = troubleOf([], { apps, findings: findings.filter(({ symptoms }) => symptoms.length > 0) });
  return {
    lead: `${TEXT.detour.off(off.length)} ${trouble?.lead ?? ''}`.trim(),
    rest: trouble?.rest || TEXT.detour.hint,
  };
}
