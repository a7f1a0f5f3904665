/** Too much CPU slows a container down, too much memory kills it, and a full node evicts pods. */

import { splitKey } from '../../../../model/objects/keys.ts';
import { rect } from '../../../kit/geometry.ts';
import { addQuestion } from '../../../kit/sheet/question.ts';
import type { Picture, Sheet } from '../../../kit/sheet/sheet.ts';
import { addChart, WINDOW_MS } from './charts.ts';
import { EXAMPLES } from './examples.ts';
import { addFullNode, wasEvicted } from './full-node.ts';
import { chartedFor, conditionOf } from './subjects.ts';
import { TEXT } from './text.ts';

export const picture: Picture = { draw, speed: 4, examples: EXAMPLES };

function draw(sheet: Sheet): void {
  const node = fullNodeOf(sheet);
  if (node !== undefined) {
    addFullNode(sheet, node);
    return;
  }
  const cpu = chartedFor(sheet, 'cpu');
  const memory = cpu && chartedFor(sheet, 'memory', cpu.pod);
  if (cpu === undefined || memory === undefined) return;
  if (!sheet.isNarrow) addQuestion(sheet, TEXT.question);
  addChart(sheet, cpu, sheet.by(rect(8, 48, 450, 488), rect(6, 0, 470, 322)));
  addChart(sheet, memory, sheet.by(rect(504, 48, 450, 488), rect(6, 336, 470, 322)));
  const since = sheet.state.now - WINDOW_MS;
  sheet.say(TEXT.cpuSentence(conditionOf(cpu, since)), TEXT.memorySentence(conditionOf(memory, since)));
}

/** The node that is named or selected, or else one that has evicted a pod for memory. */
function fullNodeOf({ subject, focus: { selection }, apps, state }: Sheet): string | undefined {
  const key = subject ?? (selection?.type === 'object' ? selection.key : undefined);
  if (key?.startsWith('Node/') && state.object(key)) return splitKey(key).name;
  if (subject !== undefined) return undefined;
  return apps.all.flatMap(({ sample }) => sample).find(wasEvicted)?.spec.nodeName;
}
