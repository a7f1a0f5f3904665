import type { ParamRef } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { selects } from '../../../../model/api/selectors.ts';
import { evaluate, type Outcome } from '../../../api/kinds/cel/evaluate.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import type { Binding, Policy } from '../../../api/kinds/on-demand/policies.ts';
import { REVIEWS } from '../../../api/kinds/reviews.ts';
import { asServed } from '../conversion.ts';
import { servedKinds } from '../extensions/served.ts';
import { current, type Handling } from '../server.ts';
import { existing } from '../watch.ts';
import type { Attempt } from './entry-points.ts';
import { notEvaluated, type Variables } from './expressions.ts';
import { Interruption } from './journal.ts';
import { configured, matchedKind } from './matching.ts';

// What validating and mutating policies share. Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/generic

export interface BoundPolicy<P extends Policy, B extends Binding> {
  readonly policy: P;
  readonly binding: B;
  /** The version of the request's resource that the policy sees. */
  readonly kind: Kind;
}

/** The policies that match a request, in the order of their names, once for each binding that matches it too. */
export function boundPolicies<P extends Policy, B extends Binding>(
  handling: Handling,
  attempt: Attempt,
  policies: Kind,
  bindings: Kind,
): BoundPolicy<P, B>[] {
  const { resource } = handling.info;
  // No policy can keep anybody from removing a policy.
  if ((resource.group === policies.group && resource.kind.includes('Policy')) || REVIEWS.includes(resource)) return [];
  return configured<B>(handling, bindings, policies.kind)
    .sort((a, b) => compare(a.spec.policyName, b.spec.policyName))
    .flatMap((binding) => {
      const policy = current(handling, policies.storage + binding.spec.policyName) as P | undefined;
      const kind = policy && matchedKind(handling, policy.spec.matchConstraints ?? {}, attempt);
      return kind && matchedKind(handling, binding.spec.matchResources ?? {}, attempt)
        ? [{ policy, binding, kind }]
        : [];
    });
}

const compare = (a = '', b = ''): number => Number(a > b) - Number(a < b);

export function warnIfSkipped({ warnings }: Handling, { kind, metadata }: Policy, { unsupported }: Outcome): void {
  const warning = unsupported && notEvaluated(`${kind} '${metadata.name}'`, unsupported);
  if (warning && !warnings.includes(warning)) warnings.push(warning);
}

/** Evaluates expressions with a policy's `variables`. One that fails matters only to the expressions that read it. */
export function withVariables({ spec }: Policy, given: Variables): (expression: string) => Outcome {
  const variables: Variables = {};
  const failures = new Map<string, Outcome>();
  const run = (expression: string): Outcome => {
    const outcome = evaluate(expression, { ...given, variables });
    const name = /^no such key: (\w+)/.exec(outcome.error ?? '')?.[1] ?? '';
    const cause = expression.includes(`variables.${name}`) ? failures.get(name) : undefined;
    return cause?.error
      ? { error: `composited variable "${name}" fails to evaluate: ${cause.error}` }
      : (cause ?? outcome);
  };
  for (const { name, expression } of spec.variables ?? []) {
    const outcome = run(expression);
    if ('result' in outcome) variables[name] = outcome.result;
    else failures.set(name, outcome);
  }
  return run;
}

/** The objects for which a policy is evaluated, or what is wrong. Source: policy/generic/policy_dispatcher.go (CollectParams) */
export function paramsOf(
  { state, info }: Handling,
  { spec: { paramKind } }: Policy,
  paramRef: ParamRef | undefined,
): (KubernetesObject | null)[] | string {
  if (!paramKind) return [null];
  const { apiVersion = '', kind: name } = paramKind;
  const kind = servedKinds(state).find((one) => one.apiVersion === apiVersion && one.kind === name);
  if (kind === undefined)
    return `failed to configure policy: failed to find resource referenced by paramKind: '${apiVersion.includes('/') ? '' : '/'}${apiVersion}, Kind=${name}'`;
  if (!paramRef) return [null];
  const wrong = (why: string): string => `failed to configure binding: ${why}`;
  const namespace = kind.namespaced ? (paramRef.namespace ?? info.namespace) : '';
  if (kind.namespaced && namespace === '')
    return wrong('cannot use namespaced paramRef in policy binding that matches cluster-scoped resources');
  if (!kind.namespaced && paramRef.namespace)
    return wrong('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  if (!state.caches.has(kind.storage)) throw new Interruption({ cache: kind.storage });
  const found = existing(state, kind, { namespace, labels: [], fields: [] })
    .filter(({ metadata }) =>
      paramRef.name ? metadata.name === paramRef.name : selects(paramRef.selector, metadata.labels),
    )
    .map((stored) => asServed(kind, stored));
  return found.length === 0 && paramRef.parameterNotFoundAction === 'Deny'
    ? wrong('no params found for policy binding with `Deny` parameterNotFoundAction')
    : found;
}
