/** What the parts of the diagnosis hand to each other. */
import type { LabelSelector } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { Harm, Repair, Symptom } from '../../../model/protocol/diagnosis.ts';
import type { Failure } from '../../../model/views/users.ts';
import type { FindingFact } from '../../../words/facts.ts';

export interface Cause {
  readonly subject: string;
  readonly fact: FindingFact;
  readonly details?: readonly FindingFact[];
  /** What lies between the app that suffers and the subject, such as a pod and its claim. */
  readonly through?: readonly string[];
  /** Worth trying, the most promising first. */
  readonly repairs?: readonly Repair[];
  /** Causes with the same group are one finding, although their subjects differ. */
  readonly group?: string;
  /** The id of the fault that it stands for. */
  readonly fault?: string;
  /** It is a machine, a network or a component, so no change to an app removes it. */
  readonly isInfrastructure?: true;
  readonly isUnknown?: true;
  readonly failure?: Failure;
  /** A call that has failed. Whatever explains that is the real cause, and this one counts only if nothing does. */
  readonly needs?: FailedCall;
}

/** `from` is the key of a workload, and `service` that of a Service. */
export interface FailedCall {
  readonly from?: string;
  readonly service: string;
  readonly failure?: Failure;
}

/** Something that is wrong, traced to its cause. */
export interface Observation {
  readonly cause: Cause;
  readonly harm: Harm;
  readonly symptom?: Symptom;
  /** The key of the workload, Service or route where it shows. */
  readonly at?: string;
  /** The key of a Service, if it shows only when `at` calls that. */
  readonly calling?: string;
  /** The key of the route or the Service at which the users who suffer come in. */
  readonly entrance?: string;
}

export const idOf = ({ subject, fact, fault, group }: Cause): string => group ?? `${subject} ${fault ?? fact.say}`;

/** The key of the Service whose rules or proxy have turned a request away. */
export function rejectingServiceOf(failure: Failure | undefined): string | undefined {
  const named = failure && failure.because !== 'call-failed' && 'service' in failure ? failure.service : undefined;
  return named && `Service/${named.split(':')[0]}`;
}

export const withDetails = (cause: Cause, ...details: readonly FindingFact[]): Cause => ({
  ...cause,
  details: [...(cause.details ?? []), ...details],
});

export const reachedThrough = (cause: Cause, ...keys: readonly string[]): Cause => ({
  ...cause,
  through: [...keys, ...(cause.through ?? [])],
});

/** Names in the default namespace stand alone. */
export function nameOf(key: string): string {
  const { namespace, name } = splitKey(key);
  return namespace === 'default' || namespace === '' ? name : `${namespace}/${name}`;
}

/** `Deployment db`, as a sentence names it. */
export const titleOf = (key: string): string => `${splitKey(key).kind} ${nameOf(key)}`;

export const labelsText = (labels: Readonly<Record<string, string>>): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');

export function selectorText({ matchLabels = {}, matchExpressions = [] }: LabelSelector = {}): string {
  const expressions = matchExpressions.map(
    ({ key, operator, values }) => `${key} ${operator}${values ? ` (${values.join(', ')})` : ''}`,
  );
  return [labelsText(matchLabels), ...expressions].filter(Boolean).join(',');
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly lastTransitionTime?: string;
  readonly message?: string;
}

export const conditionOf = (object: KubernetesObject | undefined, type: string): Condition | undefined =>
  (object as { status?: { conditions?: readonly Condition[] } } | undefined)?.status?.conditions?.find(
    (condition) => condition.type === type,
  );
