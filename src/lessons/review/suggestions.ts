/** Writes the conditions that a review suggests as a teacher would. */
import type { Condition } from '../../model/steps/conditions.ts';
import type { Names } from '../../model/steps/steps.ts';
import { inKeyOrder } from '../../runs/steps/own-objects.ts';

/** YAML on one line. A text has quotes unless it is surely read as one. */
export function inFlowStyle(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inFlowStyle).join(', ')}]`;
  if (typeof value === 'object' && value !== null) {
    const pairs = Object.entries(value).map(([key, item]) => `${inFlowStyle(key)}: ${inFlowStyle(item)}`);
    return `{ ${pairs.join(', ')} }`;
  }
  const isPlain = typeof value === 'string' && /^(?!(true|false|null)$)[a-z$][\w$./=*-]*$/i.test(value);
  return isPlain ? value : JSON.stringify(value);
}

/** A condition on a field joins one that is about the same object. One that forbids something would get weaker. */
export function withCondition(conditions: readonly Condition[], { where, ...which }: Condition): Condition[] {
  const index = conditions.findIndex(
    ({ where: own = {}, ...other }) =>
      JSON.stringify(other) === JSON.stringify(which) && Object.keys(where ?? {}).every((path) => !(path in own)),
  );
  const added = { ...which, ...(where && { where }) };
  if (conditions.some((one) => inKeyOrder(one) === inKeyOrder(added))) return [...conditions];
  if (where === undefined || index < 0 || which.count === 0) return [...conditions, added];
  return conditions.with(index, { ...which, where: { ...conditions[index]?.where, ...where } });
}

/** Puts back the variables that the lesson is written with, so that the conditions hold for every student. */
export function withVariables(conditions: readonly Condition[], names: Names, written: readonly string[]): Condition[] {
  const placeOf = (name: string): number => written.indexOf(name);
  // Of two variables with the same value, the one that is used closest to the task is meant.
  const used = Object.entries(names)
    .filter(([name]) => placeOf(name) >= 0)
    .sort(([a], [b]) => placeOf(a) - placeOf(b));
  const variableFor = (text: string): string | undefined => used.find(([, value]) => String(value) === text)?.[0];
  const restored = (text: string): string => (variableFor(text) ? `$${variableFor(text)}` : text);
  return JSON.parse(JSON.stringify(conditions), (_, value) => {
    if (typeof value === 'object') return value;
    if (variableFor(String(value))) return restored(String(value));
    return typeof value === 'string' ? value.replace(/[^/=,: ]+/g, restored) : value;
  });
}
