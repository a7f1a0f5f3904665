/** What was done in a run, as the actions of a lesson or a figure, each with its time. */

import { leavesNoTrace } from '../../model/protocol/ran-line.ts';
import type { Run } from '../../model/runs/run.ts';
import type { ClusterOptions } from '../../model/state/options.ts';
import type { ActionsOfRun } from '../format/calls.ts';
import { mistakeInPart } from '../read/read.ts';
import { doneIn } from './commands-of-run.ts';
import { stepOf, waysOf } from './steps-of-run.ts';
import { findingsOf } from './variables.ts';

/** Those of a run's options that a lesson may have. It names its images itself. */
export const optionsForLesson = ({ namedImages: _, ...options }: ClusterOptions): ClusterOptions =>
  Object.fromEntries(Object.entries(options).filter(([key, value]) => !mistakeInPart({ cluster: { [key]: value } })));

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
    return [{ at: one.at, step: mistakeInPart({ stops: [{ name: 'x', do: [step] }] }) ? { act: one.act } : step }];
  });
  return {
    cluster: optionsForLesson(run.options),
    actions,
    pods: [...findingsOf(run.choices)].flatMap(([name, { pods, namespace = 'default' }]) =>
      pods ? { name, namespace } : [],
    ),
  };
}
