/** Goes through the conditions of a lesson, wherever they stand. */
import type { Condition, Conditions } from '../../../model/steps/conditions.ts';

/** The fields that hold a condition or a list of them. */
const HOLDERS = ['until', 'also', 'when', 'holds', 'happens', 'wait'];

type Change = (condition: Condition) => Condition;

/** A copy of a part of a lesson, in which every condition that counts something has been changed. */
export function withConditions<Part>(part: Part, change: Change): Part {
  if (Array.isArray(part)) return part.map((one) => withConditions(one, change)) as Part;
  if (typeof part !== 'object' || part === null) return part;
  const fields = Object.entries(part).map(([name, value]) => {
    const isHolder = HOLDERS.includes(name) && typeof value === 'object' && value !== null;
    return [name, isHolder ? changed(value, change) : withConditions(value, change)];
  });
  return Object.fromEntries(fields);
}

function changed(conditions: Conditions, change: Change): Conditions {
  if (Array.isArray(conditions)) return conditions.map((one) => changed(one, change) as Condition);
  const condition = conditions as Condition;
  if (condition.any) return { ...condition, any: condition.any.map((one) => changed(one, change)) };
  if (condition.not) return { ...condition, not: changed(condition.not, change) };
  return change(condition);
}

export function conditionsIn(part: unknown): Condition[] {
  const found: Condition[] = [];
  withConditions(part, (condition) => {
    found.push(condition);
    return condition;
  });
  return found;
}
