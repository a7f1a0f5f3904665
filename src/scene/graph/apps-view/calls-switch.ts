/** The switch that lets the users' requests continue along the inferred calls. */
import { switchedOff } from '../../../model/apps/app-map.ts';
import { MOST_WITH_CALLS } from '../../../model/apps/calls.ts';
import { button } from '../../kit/drawing/boxes.ts';
import { SMALL, title } from '../../kit/drawing/row.ts';
import { rect } from '../../kit/geometry.ts';
import type { Box } from '../../kit/scene.ts';
import type { Call } from './calls.ts';
import type { AppsContext } from './context.ts';
import { WORDS } from './text.ts';

/** The heading keeps this much room for the namespace's name. */
const LEAST_HEADING = 200;

/** In a frame's heading, between `from` and `end`. Where it has no room, the Users panel still has it. */
export function callsSwitch(
  { users, hasControls, idle }: AppsContext,
  namespace: string,
  calls: readonly Call[],
  from: number,
  end: number,
): Box[] {
  if (!hasControls || users === undefined || users.isScript || (users.spec.perSecond ?? 1) > MOST_WITH_CALLS) return [];
  const captions = [WORDS.call.follow, WORDS.call.following];
  const width = Math.max(...captions.map((caption) => title(caption, SMALL).width)) + 36;
  if (end - width - from < LEAST_HEADING || !calls.some(({ inferred }) => inferred)) return [];
  const isOn = users.spec.followsCalls === true;
  const box = button(
    `calls/${namespace}`,
    rect(end - width, 5, width, 24),
    isOn ? WORDS.call.following : WORDS.call.follow,
    { do: 'follow-calls', isOn: !isOn, ...(idle.size > 0 && { off: switchedOff(idle) }) },
    { size: SMALL, icon: isOn ? 'check' : 'arrow' },
  );
  return [{ ...box, tooltip: WORDS.call.assumption }];
}
