/** Off the script, the narrator counts what works, and adds what free play says of the same cluster. */
import { appsOf } from '../../../health/apps/apps.ts';
import { troubleOf } from '../../../health/at-rest.ts';
import type { Mirror } from '../../../mirror/mirror.ts';
import type { Narration } from './narration.ts';
import { outageOf } from './outage.ts';
import { TEXT } from './text.ts';

export function detourNarrationOf(mirror: Mirror): Narration {
  const { off } = outageOf(mirror);
  // That line counts the control plane's node too, which the opening does not draw.
  const health = mirror.health.filter(({ id }) => id !== 'nodes');
  const trouble = troubleOf(health, appsOf(mirror));
  return {
    lead: `${TEXT.detour.off(off.length)} ${trouble?.lead ?? ''}`.trim(),
    rest: trouble?.rest || TEXT.detour.hint,
  };
}
