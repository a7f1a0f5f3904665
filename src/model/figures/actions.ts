/** Where a figure has actions and conditions. */
import type { Condition, Conditions } from '../steps/conditions.ts';
import type { Step } from '../steps/steps.ts';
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

/** Without `any` and `not`, whose conditions take their place. */
export const plainConditions = (conditions: Conditions = []): Condition[] =>
  [conditions].flat().flatMap((one) => {
    const inner = one.any ?? (one.not && [one.not]);
    return inner ? inner.flatMap((each) => plainConditions(each)) : one;
  });

/** All that a figure waits for. */
export function awaitedBy(figure: WrittenFigure): Condition[] {
  const { until, task, captions } = figure;
  const waits = allSteps(figure).map((step) => (typeof step === 'object' && 'wait' in step ? step.wait : undefined));
  const moments = captions.map(({ when }) => (typeof when === 'string' ? undefined : when));
  return [until, task?.until, ...waits, ...moments].flatMap((conditions) => plainConditions(conditions));
}
