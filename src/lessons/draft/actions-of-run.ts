/** What was done in a run, as the actions of a lesson or a figure, each with its time. */

import { leavesNoTrace } from '../../model/protocol/ran-line.ts';
import type { Run } from '../../model/runs/run.ts';
import type { ActionsOfRun } from '../format/calls.ts';
import { readLesson } from '../read/read.ts';
import { doneIn } from './commands-of-run.ts';
import { stepOf, waysOf } from './steps-of-run.ts';
import { findingsOf } from './variables.ts';

const isValid = (part: object): boolean =>
  'lesson' in readLesson(JSON.stringify({ lesson: 2, title: 'x', stops: [{ name: 'x' }], ...part }));

export function actionsOf(run: Run): ActionsOfRun {
  const actions = doneIn(run).flatMap((one): ActionsOfRun['actions'] => {
    if ('line' in one) {
      const [steps = []] = one.host === undefined ? waysOf(one) : [];
      const hasFailed = one.hasFailed || one.isInterrupted || one.endedAt === undefined;
      return steps.map((step) => ({
        at: one.at,
        step,
        hasFailed: hasFailed && step === steps.at(-1),
        leavesNoTrace: one.ran !== undefined && leavesNoTrace(one.ran),
      }));
    }
    const step = stepOf(one);
    return [{ at: one.at, step: isValid({ stops: [{ name: 'x', do: [step] }] }) ? step : { act: one.act } }];
  });
  return {
    cluster: Object.fromEntries(
      Object.entries(run.options).filter(([key, value]) => isValid({ cluster: { [key]: value } })),
    ),
    actions,
    pods: [...findingsOf(run.choices)].flatMap(([name, { pods, namespace = 'default' }]) =>
      pods ? { name, namespace } : [],
    ),
  };
}
