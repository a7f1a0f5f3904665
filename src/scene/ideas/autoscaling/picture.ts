/** An autoscaler divides the load by the target for one pod. It adds pods at once, and removes them after a delay. */
import { rect } from '../../geometry.ts';
import { addQuestion } from '../kit/question.ts';
import type { Picture, Sheet } from '../kit/sheet.ts';
import { addCalculation } from './calculation.ts';
import { EXAMPLES } from './examples.ts';
import { scalerOf, stageOf } from './scaler.ts';
import { addShares } from './shares.ts';
import { TEXT } from './text.ts';
import { addUsers } from './users.ts';

export const picture: Picture = { draw, speed: 10, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const scaler = scalerOf(sheet);
  if (scaler === undefined) return;
  const stage = stageOf(scaler);
  addQuestion(sheet, TEXT.question);
  addUsers(sheet, scaler, sheet.by(rect(8, 52, 944, 104), rect(8, 46, 464, 130)));
  addShares(sheet, scaler, stage, sheet.by(rect(8, 208, 880, 160), rect(8, 240, 424, 150)));
  addCalculation(sheet, scaler, stage, sheet.by(rect(8, 446, 944, 88), rect(8, 506, 464, 148)));
  sheet.say(TEXT.lead(stage), TEXT.rest(stage));
}
