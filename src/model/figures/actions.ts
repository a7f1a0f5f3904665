/** Where a figure has actions and conditions. */

import { type Condition, leavesOf } from '../steps/conditions.ts';
import { isWait, type Step } from '../steps/steps.ts';
import { actionListsOf, controlActions } from './controls.ts';
import type { WrittenFigure } from './figure.ts';

/** By their paths. */
export function stepListsOf(figure: WrittenFigure): Record<string, readonly Step[]> {
  const { prepare, run = [], task, switches } = figure;
  return {
    prepare,
    run,
    ...Object.fromEntries(switches.map((toggle) => [`${toggle.path}.prepare`, toggle.prepare ?? []])),
    ...actionListsOf(figure),
    'task.solution': task?.solution ?? [],
  };
}

export const allSteps = (figure: WrittenFigure): Step[] => Object.values(stepListsOf(figure)).flat();

/** What Play and the controls do after the first frame. */
export const playedSteps = (figure: WrittenFigure): Step[] => [...(figure.run ?? []), ...controlActions(figure)];

export const sendsUsers = (step: Step): boolean => typeof step === 'object' && 'users' in step;

/** How long it sleeps, if that is all that it does. */
export function sleepMsOf(step: Step | undefined): number | undefined {
  const [, amount, unit] = (typeof step === 'string' && /^sleep (\d+(?:\.\d+)?)([sm]?)$/.exec(step.trim())) || [];
  return amount === undefined ? undefined : Number(amount) * (unit === 'm' ? 60_000 : 1_000);
}

/** All that a figure waits for. */
export function awaitedBy(figure: WrittenFigure): Condition[] {
  const { until, task, captions } = figure;
  const waits = allSteps(figure).flatMap((step) => (isWait(step) ? step.wait : []));
  const moments = captions.flatMap(({ when }) => (typeof when === 'string' ? [] : when));
  return leavesOf([until ?? [], task?.until ?? [], waits, moments].flat());
}
