/** Who may talk to whom: a NetworkPolicy is a wall around the pods that it selects, and each rule is a gate. */
import { rect } from '../../../kit/geometry.ts';
import { choosing, segments } from '../../../kit/sheet/controls.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { roomAround } from '../../../kit/staging.ts';
import { EXAMPLES } from './examples.ts';
import { drawFlows, flowsOf } from './flows.ts';
import { partiesOf, targetOf } from './parties.ts';
import { drawTable } from './table.ts';
import { TEXT } from './text.ts';
import { drawWalls } from './walls.ts';

export const picture: Picture = { draw, speed: 1, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const parties = partiesOf(sheet);
  const target = targetOf(sheet, parties);
  if (target === undefined) return;
  const mode = sheet.choice('mode') ?? (sheet.subject?.startsWith('Namespace/') ? 'table' : 'walls');
  const flows = mode === 'flows' ? flowsOf(sheet, parties) : [];
  if (flows.length > 0) {
    drawFlows(sheet, flows);
    return;
  }
  (mode === 'table' ? drawTable : drawWalls)(sheet, target, parties);
  if (mode === 'table' && sheet.isStill) return;
  // The table has nothing to tell before there is a policy.
  if (mode === 'walls' && sheet.state.keysOfKind('NetworkPolicy').length === 0) return;
  if (roomAround(sheet.focus).isShared && !sheet.offers('mode/table')) return;
  const modes = (['walls', 'table'] as const).map((id) => ({
    id,
    caption: TEXT.modes[id],
    isChosen: id === mode,
    action: choosing('mode', id),
  }));
  segments(sheet, 'mode', rect(8, sheet.height - 54, sheet.by(264, 234), 50), modes);
}
