/** A drain deletes a node's pods, new ones start elsewhere, and a budget sets the pace. */
import { nodeName } from '../../../kit/sheet/nodes.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { addReadiness } from './budget.ts';
import { EXAMPLES } from './examples.ts';
import { addNodes, isEmptied } from './nodes.ts';
import { type Drain, drainOf, isStuck } from './progress.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 4, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const drain = drainOf(sheet);
  if (drain === undefined) return;
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question);
  addReadiness(sheet, drain);
  addNodes(sheet, drain);
  const stage = isEmptied(drain) ? 'emptied' : drain.isCordoned ? 'cordoned' : 'open';
  sheet.say(TEXT.lead(stage, nodeName(sheet, drain.node)), restOf(drain));
}

function restOf(drain: Drain): string {
  const { rows, budget, ready } = drain;
  const has = (wanted: string): boolean => rows.some(({ fate }) => fate === wanted);
  if (has('waits')) return isStuck(drain) ? TEXT.rest.forEver : TEXT.rest.waits;
  if (has('retries')) return TEXT.rest.retries;
  if (has('bare')) return TEXT.rest.bare;
  if (has('deleted') && budget === undefined && ready === 0) return TEXT.rest.noBudget;
  return has('stays') ? TEXT.rest.stays : TEXT.rest.usual;
}
