import { GATEWAY_GROUP, type ObjectReference, type ReferenceGrant } from '../../../model/api/gateway.ts';
import type { Condition } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ClientState } from '../../api/client/index.ts';
import { listed } from '../../os/network/add-on.ts';
import type { Implementation } from './implementations.ts';

/** One round of reconciling. */
export interface Context {
  readonly client: ClientState;
  readonly implementation: Implementation;
  /** In RFC 3339. */
  readonly time: string;
  /** Collects `Service/namespace/name` and the like for all that was looked up: only their changes need another round. */
  readonly used: Set<string>;
}

/** Why a condition is false. */
export interface Problem {
  readonly reason: string;
  readonly message: string;
}

/** What a condition is to say: true with this message, unless there is a problem. */
export type Verdict = readonly [type: string, problem: Problem | undefined, message: string, reason?: string];

/** A condition keeps the time of its last transition while its status stays the same. */
export function conditionsOf(
  { time }: Context,
  { metadata }: KubernetesObject,
  before: readonly Condition[] | undefined,
  verdicts: readonly Verdict[],
): Condition[] {
  return verdicts.map(([type, problem, message, reason = type]) => {
    const status = problem ? 'False' : 'True';
    const same = before?.find((one) => one.type === type && one.status === status);
    const lastTransitionTime = same?.lastTransitionTime ?? time;
    return { type, status, reason, message, ...problem, observedGeneration: metadata.generation, lastTransitionTime };
  });
}

/** `namespace/name` of what an object refers to. */
export const targetOf = (
  { metadata }: KubernetesObject,
  { namespace = metadata.namespace, name }: ObjectReference,
): string => `${namespace}/${name}`;

/** A reference to another namespace needs a ReferenceGrant there. */
export function isPermitted({ client }: Context, from: KubernetesObject, kind: string, to: ObjectReference): boolean {
  const { namespace } = from.metadata;
  return (
    (to.namespace ?? namespace) === namespace ||
    listed<ReferenceGrant>(client, 'referencegrants').some(
      ({ metadata, spec }) =>
        metadata.namespace === to.namespace &&
        spec.from.some((one) => one.group === GATEWAY_GROUP && one.kind === from.kind && one.namespace === namespace) &&
        spec.to.some((one) => one.group === '' && one.kind === kind && (one.name ?? to.name) === to.name),
    )
  );
}
