/** An autoscaler keeps pods about as busy as its target. It adds pods at once, and removes them after a delay. */
import { rect } from '../../../kit/geometry.ts';
import { addCrowd, type Crowd, crowdOf } from '../../../kit/sheet/crowd.ts';
import { addLoadChart, type Lane } from '../../../kit/sheet/load-chart.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { includes } from '../../../kit/staging.ts';
import { addCalculation } from './calculation.ts';
import { addColumns, levelOf } from './columns.ts';
import { EXAMPLES } from './examples.ts';
import { type Scaler, type Stage, scalerOf, stageOf } from './scaler.ts';
import { drawSimply } from './simple.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 5, examples: EXAMPLES };

const SECONDS = 180;
const LANES: readonly Lane[] = ['requests', 'pods'];

function draw(sheet: Sheet): void {
  const scaler = scalerOf(sheet);
  if (scaler === undefined) return;
  const stage = stageOf(scaler);
  const crowd = crowdOf(sheet, scaler.app, SECONDS);
  (sheet.choice('detail') === 'simple' ? drawSimply : drawWithNumbers)(sheet, scaler, stage, crowd);
}

function drawWithNumbers(sheet: Sheet, scaler: Scaler, stage: Stage, crowd: Crowd): void {
  const columns = sheet.by(rect(240, 92, 424, 224), rect(48, 204, 420, 128));
  const level = scaler.proposal && levelOf(scaler, columns)(scaler.proposal.average);
  addQuestion(sheet, TEXT.question);
  addCrowd(sheet, crowd, sheet.by(rect(8, 52, 180, 324), rect(8, 40, 464, 128)));
  addColumns(sheet, scaler, stage, columns);
  addCalculation(sheet, scaler, stage, sheet.by(rect(700, 72, 254, 300), rect(6, 402, 468, 128)), level);
  if (includes(sheet.focus, 'chart'))
    addLoadChart(sheet, sheet.by(rect(8, 402, 944, 136), rect(4, 540, 472, 118)), crowd.history, SECONDS, LANES);
  sheet.say(TEXT.lead(stage), TEXT.rest(stage));
}
