import type {
  Status,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  Validation,
} from '../../../../model/api/generated/types.ts';
import type { Outcome } from '../../../api/kinds/cel/evaluate.ts';
import { celValue } from '../../../api/kinds/cel/from-json.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { forbidden } from '../../../api/status.ts';
import { enter } from '../record.ts';
import type { Handling } from '../server.ts';
import { type BoundPolicy, boundPolicies, paramsOf, warnIfSkipped, withVariables } from './bound-policies.ts';
import type { Attempt } from './entry-points.ts';
import { conditionsMet, inError, variablesOf } from './expressions.ts';
import { admissionRequest, nameOf, namespaceOf } from './matching.ts';

// Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/{dispatcher,validator}.go

type Policy = ValidatingAdmissionPolicy;
type Binding = ValidatingAdmissionPolicyBinding;

interface Violation {
  readonly message: string;
  readonly reason?: string | undefined;
  /** It denies the request whatever the binding's actions are. */
  readonly isFatal?: true;
}

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, RequestEntityTooLarge: 413 };

/** Evaluates every policy that has a binding for this request, and returns the first denial. */
export function checkPolicies(handling: Handling, attempt: Attempt): Status | undefined {
  const { info, record, warnings } = handling;
  const all = boundPolicies<Policy, Binding>(
    handling,
    attempt,
    kinds.validatingadmissionpolicies,
    kinds.validatingadmissionpolicybindings,
  );
  let denial: { name: string; status: Status } | undefined;
  for (const bound of all) {
    const { binding } = bound;
    const { policyName: name = '', validationActions: actions = [] } = binding.spec;
    const violations = violationsOf(handling, attempt, bound);
    if (violations === undefined) continue;
    const both = `ValidatingAdmissionPolicy '${name}' with binding '${binding.metadata.name}'`;
    if (violations.length === 0) record?.changes.push({ stage: 'validating', by: name, verdict: 'satisfied' });
    for (const { message, reason = 'Invalid', isFatal } of violations) {
      if (isFatal || actions.includes('Deny')) {
        const text = `${both} denied request: ${message}`;
        const status = forbidden(info.resource, nameOf(info, attempt), text, [{ message: text }]);
        denial ??= { name, status: { ...status, reason, code: CODES[reason] ?? 422 } };
        continue;
      }
      if (actions.includes('Warn')) warnings.push(`Validation failed for ${both}: ${message}`);
      record?.changes.push({ stage: 'validating', by: name, verdict: 'violated', message });
    }
  }
  if (denial) enter(record, 'validating', denial.name);
  return denial?.status;
}

/** Undefined if the policy has no parameters for which its match conditions hold. */
function violationsOf(
  handling: Handling,
  attempt: Attempt,
  { policy, binding, kind }: BoundPolicy<Policy, Binding>,
): Violation[] | undefined {
  const { matchConditions = [], failurePolicy } = policy.spec;
  const failed = (violation: Violation): Violation[] => (failurePolicy === 'Ignore' ? [] : [violation]);
  const all = paramsOf(handling, policy, binding.spec.paramRef);
  if (typeof all === 'string') return failed({ message: all, isFatal: true });
  const given = variablesOf(handling, admissionRequest(handling, kind, attempt));
  const namespaceObject = celValue(namespaceOf(handling) ?? null);
  const results = all.map((params): Violation[] | undefined => {
    const variables = { ...given, params: celValue(params) };
    const met = conditionsMet(matchConditions, variables);
    warnIfSkipped(handling, policy, met);
    if (met.error) return failed({ message: met.error });
    if (met.result !== true) return undefined;
    const run = withVariables(policy, { ...variables, namespaceObject });
    const { validations = [], auditAnnotations = [] } = policy.spec;
    return [
      ...validations.flatMap((validation) => {
        const outcome = run(validation.expression);
        warnIfSkipped(handling, policy, outcome);
        if (outcome.error) return failed({ message: inError(validation.expression, outcome.error) });
        if (outcome.unsupported || outcome.result === true) return [];
        return { message: messageOf(validation, run), reason: validation.reason };
      }),
      // There is no audit log, so only their errors have an effect.
      ...auditAnnotations.flatMap(({ valueExpression }) => {
        const { error } = run(valueExpression);
        return error ? failed({ message: inError(valueExpression, error), isFatal: true }) : [];
      }),
    ];
  });
  return results.some(Boolean) ? results.flatMap((found) => found ?? []) : undefined;
}

function messageOf({ expression, message, messageExpression }: Validation, run: (text: string) => Outcome): string {
  const made = messageExpression && run(messageExpression).result;
  const line = typeof made === 'string' && !made.trim().includes('\n') ? made.trim() : '';
  return line || message?.trim() || `failed expression: ${expression.trim()}`;
}
