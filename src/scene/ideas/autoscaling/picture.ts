/** An autoscaler adds pods until each is only as busy as its target, and removes them after a delay. */
import { rect } from '../../geometry.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { addCalculation, addHistory } from './calculation.ts';
import { EXAMPLES } from './examples.ts';
import { addPods } from './pods.ts';
import { scalerOf, stageOf } from './scaler.ts';
import { TEXT } from './text.ts';
import { addUsers } from './users.ts';

export const picture: Picture = { draw, speed: 6, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const scaler = scalerOf(sheet);
  if (scaler === undefined) return;
  const stage = stageOf(scaler);
  addUsers(sheet, scaler, sheet.by(rect(4, 4, 180, 356), rect(6, 0, 468, 90)));
  addPods(sheet, scaler, sheet.by(rect(214, 4, 474, 346), rect(6, 98, 470, 280)));
  addCalculation(sheet, scaler, stage, sheet.by(rect(696, 40, 258, 310), rect(4, 388, 472, 116)));
  addHistory(sheet, scaler, sheet.by(rect(8, 378, 946, 160), rect(6, 520, 470, 138)));
  sheet.say(TEXT.lead(stage), TEXT.rest(stage));
}
