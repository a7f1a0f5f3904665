/** Every kind that has conditions lists them in its status, each with a type and `True`, `False` or `Unknown`. */

interface Condition {
  readonly type?: string;
  readonly status?: string;
}

type WithConditions<One> = { readonly status?: { readonly conditions?: readonly One[] } } | undefined;

export const conditionOf = <One extends Condition>(object: WithConditions<One>, type: string): One | undefined =>
  object?.status?.conditions?.find((condition) => condition.type === type);

/** Whether the condition of that type is `True`. */
export const hasCondition = (object: WithConditions<Condition>, type: string): boolean =>
  conditionOf(object, type)?.status === 'True';

/** For a pod or a node. */
export const isReady = (object: WithConditions<Condition>): boolean => hasCondition(object, 'Ready');

/** The status of the condition `Ready`, which a node that has never reported lacks. */
export const readyOf = (object: WithConditions<Condition>): string | undefined => conditionOf(object, 'Ready')?.status;
