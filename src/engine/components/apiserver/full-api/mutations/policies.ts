/** Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/mutating/dispatcher.go */
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  Mutation,
} from '../../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../../model/api/object.ts';
import { celValue } from '../../../../api/kinds/cel/from-json.ts';
import { kinds } from '../../../../api/kinds/index.ts';
import { forbidden, internalError } from '../../../../api/status.ts';
import { enter } from '../../record.ts';
import type { Handling } from '../../server.ts';
import { type BoundPolicy, boundPolicies, paramsOf, warnIfSkipped, withVariables } from '../bound-policies.ts';
import type { Attempt } from '../entry-points.ts';
import { conditionsMet, inError, type Variables, variablesOf } from '../expressions.ts';
import { Interruption } from '../journal.ts';
import { admissionRequest, inVersion, nameOf, namespaceOf } from '../matching.ts';
import { withConfiguration } from './apply-configuration.ts';
import { withJsonPatch } from './json-patch.ts';
import { acceptPatched, attemptWith } from './patched-objects.ts';
import { MutationError } from './results.ts';

type Bound = BoundPolicy<MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding>;

interface Invocation extends Bound {
  readonly params: KubernetesObject | null;
}

interface Denial {
  readonly policy: string;
  readonly message: string;
  readonly reason: string;
}

/** The mutating policies of one request. */
export class MutatingPolicies {
  private readonly denials: Denial[] = [];
  /** The invocations that have run, and ask to run again. */
  private readonly reinvocable = new Set<string>();

  constructor(
    private readonly handling: Handling,
    private readonly attempt: Attempt,
  ) {}

  /** Runs one round, and returns the object with its changes. A refusal is thrown. */
  apply(given: KubernetesObject, isReinvocation: boolean): KubernetesObject {
    let object = given;
    for (const invocation of this.invocationsFor(given)) {
      const { policy, binding, params } = invocation;
      const id = `${binding.metadata.name} ${params?.metadata.name}`;
      const met = conditionsMet(policy.spec.matchConditions ?? [], this.variables(invocation, object));
      warnIfSkipped(this.handling, policy, met);
      if (met.error) this.fail(invocation, met.error);
      if (met.result !== true || (isReinvocation && !this.reinvocable.has(id))) continue;
      object = this.invoke(invocation, object);
      if (policy.spec.reinvocationPolicy === 'IfNeeded') this.reinvocable.add(id);
    }
    const [first] = this.denials;
    if (first === undefined) return object;
    const { info, record } = this.handling;
    enter(record, 'mutating', first.policy);
    const causes = this.denials.map(({ message }) => ({ message }));
    const status = forbidden(info.resource, nameOf(info, this.attempt), '', causes);
    throw new Interruption({ status: { ...status, message: first.message, reason: first.reason } });
  }

  private invocationsFor(object: KubernetesObject): Invocation[] {
    const { handling, attempt } = this;
    const all: Bound[] = boundPolicies(
      handling,
      { ...attempt, object },
      kinds.mutatingadmissionpolicies,
      kinds.mutatingadmissionpolicybindings,
    );
    return all.flatMap((bound) => {
      const found = paramsOf(handling, bound.policy, bound.binding.spec.paramRef);
      if (typeof found !== 'string') return found.map((params) => ({ ...bound, params }));
      this.fail(bound, found, 'Forbidden');
      return [];
    });
  }

  private variables({ kind, params }: Invocation, object: KubernetesObject): Variables {
    const request = admissionRequest(this.handling, kind, attemptWith(this.attempt, object));
    return { ...variablesOf(this.handling, request), params: celValue(params) };
  }

  /** Each mutation sees the result of those before it. One that fails does not stop the others. */
  private invoke(invocation: Invocation, given: KubernetesObject): KubernetesObject {
    const { record } = this.handling;
    const { metadata, spec } = invocation.policy;
    enter(record, 'mutating', metadata.name);
    let object = given;
    for (const mutation of spec.mutations ?? []) {
      try {
        object = this.mutate(invocation, mutation, object);
      } catch (error) {
        if (!(error instanceof MutationError)) throw error;
        this.fail(invocation, error.message);
      }
    }
    if (object !== given) record?.changes.push({ stage: 'mutating', by: metadata.name, verdict: 'patched' });
    return object;
  }

  private mutate(
    invocation: Invocation,
    { jsonPatch, applyConfiguration }: Mutation,
    object: KubernetesObject,
  ): KubernetesObject {
    const { handling } = this;
    const { policy, kind } = invocation;
    const expression = (jsonPatch ?? applyConfiguration)?.expression ?? '';
    const namespaceObject = celValue(namespaceOf(handling) ?? null);
    const outcome = withVariables(policy, { ...this.variables(invocation, object), namespaceObject })(expression);
    warnIfSkipped(handling, policy, outcome);
    if (outcome.unsupported) return object;
    if (outcome.error) throw new MutationError(inError(expression, outcome.error));
    const seen = inVersion(object, handling.info.resource, kind);
    const patched = jsonPatch
      ? withJsonPatch(seen, outcome.result)
      : withConfiguration(seen, outcome.result, kind, handling.env.version);
    const result = acceptPatched(handling, kind, object, patched, kind.custom ? 'Ignore' : 'Strict');
    if (typeof result !== 'string') return result;
    const why = result.replace(/^.*? cannot be handled as a \w+: /, '');
    if (jsonPatch) throw new Interruption({ status: internalError(why) });
    throw new MutationError(
      `unable to convert unstructured object to ${kind.group}/${kind.version}, Kind=${kind.kind}: ${why}`,
    );
  }

  private fail({ policy, binding }: Bound, message: string, reason = 'Invalid'): void {
    const { name } = policy.metadata;
    if (policy.spec.failurePolicy === 'Ignore') {
      this.handling.record?.changes.push({ stage: 'mutating', by: name, verdict: 'failed', message });
      return;
    }
    const who = message.startsWith('failed to configure policy')
      ? `"${name}"`
      : `'${name}' with binding '${binding.metadata.name}'`;
    this.denials.push({ policy: name, message: `policy ${who} denied request: ${message}`, reason });
  }
}
