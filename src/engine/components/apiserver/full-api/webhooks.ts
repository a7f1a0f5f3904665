import type { MutatingWebhook, Status } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { isFields } from '../../../../model/api/unvalidated.ts';
import type { StageChange } from '../../../../model/views/request-path.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { parseJson } from '../../../api/json.ts';
import { kinds } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import type { WebhookConfiguration } from '../../../api/kinds/on-demand/webhooks.ts';
import type { JsonObject } from '../../../api/patch/json.ts';
import { applyJsonPatch, JsonPatchError } from '../../../api/patch/json-patch.ts';
import { deepEqual } from '../../../api/share.ts';
import { doubtHeartbeats } from '../../../api/shortcuts/heartbeats.ts';
import { forbidden, internalError } from '../../../api/status.ts';
import type { Admission } from '../admission/plugin.ts';
import { newUid } from '../identity.ts';
import { enter } from '../record.ts';
import type { Handling } from '../server.ts';
import type { WebhookReply } from '../state.ts';
import type { Call } from './calls.ts';
import type { Attempt } from './entry-points.ts';
import { conditionsMet, notEvaluated, variablesOf } from './expressions.ts';
import { Interruption, type Journal, journalOf } from './journal.ts';
import { admissionRequest, configured, inVersion, matchedKind, nameOf } from './matching.ts';
import { acceptPatched, attemptWith } from './mutations/patched-objects.ts';
import { MutatingPolicies } from './mutations/policies.ts';

// Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/{mutating,validating}/dispatcher.go

type Phase = 'mutating' | 'validating';

const PHASES = {
  mutating: [kinds.mutatingwebhookconfigurations, 'MutatingAdmissionWebhook'],
  validating: [kinds.validatingwebhookconfigurations, 'ValidatingAdmissionWebhook'],
} as const;

interface Invocation extends Call {
  readonly phase: Phase;
  readonly hook: MutatingWebhook;
  readonly kind: Kind;
  readonly uid: string;
  readonly apiVersion: string;
}

/**
 * Applies the mutating policies, and calls the mutating webhooks one after the other. If the object has changed, the
 * built-in plugins run again, then the policies that ask for it, and then those webhooks that ask for it and have not
 * seen the final object. Returns undefined if nothing has changed.
 */
export function callMutating(
  handling: Handling,
  attempt: Attempt,
  plugins?: (object: KubernetesObject) => Admission,
): Admission | undefined {
  const hooks = hooksOf(handling, 'mutating');
  let { object } = attempt;
  const lastSeen = new Map<string, KubernetesObject | undefined>();
  const policies = new MutatingPolicies(handling, attempt);
  for (const round of [0, 1]) {
    object &&= policies.apply(object, round > 0);
    for (const [id, hook] of hooks) {
      if (round > 0 && (!lastSeen.has(id) || deepEqual(lastSeen.get(id), object))) continue;
      const asked = attemptWith(attempt, object);
      const invocation = invocationOf(handling, 'mutating', `${id} ${round}`, hook, asked);
      if (invocation === undefined) continue;
      const [response] = responsesTo(handling, [invocation]);
      if (response?.patch) object = patched(handling, invocation, object, response.patch);
      if (hook.reinvocationPolicy === 'IfNeeded') lastSeen.set(id, object);
    }
    if (object === undefined || object === attempt.object) return undefined;
    const again = round === 0 ? plugins?.(object) : undefined;
    if (again && !('object' in again)) return again;
    object = again?.object ?? object;
  }
  return object && { object };
}

/** Calls the validating webhooks all at once. A refusal is thrown. */
export function callValidating(handling: Handling, attempt: Attempt): undefined {
  const hooks = hooksOf(handling, 'validating');
  responsesTo(
    handling,
    hooks.flatMap(([id, hook]) => invocationOf(handling, 'validating', id, hook, attempt) ?? []),
  );
}

function hooksOf(handling: Handling, phase: Phase): (readonly [id: string, hook: MutatingWebhook])[] {
  const [kind, plugin] = PHASES[phase];
  // No webhook can keep anybody from removing a webhook or a policy.
  if (handling.info.resource.group === kind.group) return [];
  return configured<WebhookConfiguration>(handling, kind, plugin).flatMap(({ metadata, webhooks = [] }) =>
    webhooks.map((hook) => [`${phase} ${metadata.name} ${hook.name}`, hook] as const),
  );
}

const refusal = (status: Status): Interruption => new Interruption({ status });

function note({ record }: Handling, stage: Phase, by: string, verdict: StageChange['verdict']): void {
  record?.changes.push({ stage, by, verdict });
}

/** The call for a webhook, if its rules, selectors and conditions match. */
function invocationOf(
  handling: Handling,
  phase: Phase,
  id: string,
  hook: MutatingWebhook,
  attempt: Attempt,
): Invocation | undefined {
  const { name, clientConfig, timeoutSeconds = 10, rules = [], matchConditions } = hook;
  const kind = matchedKind(handling, { ...hook, resourceRules: rules }, attempt);
  if (kind === undefined) return undefined;
  const request = admissionRequest(handling, kind, attempt);
  if (matchConditions) {
    const { result, error, unsupported } = conditionsMet(matchConditions, variablesOf(handling, request));
    if (unsupported) handling.warnings.push(notEvaluated(`webhook "${name}"`, unsupported));
    if (error && hook.failurePolicy !== 'Ignore') {
      enter(handling.record, phase, name);
      throw refusal(forbidden(kind, nameOf(handling.info, attempt), error));
    }
    if (error || result === false) {
      note(handling, phase, name, 'unmatched');
      return undefined;
    }
  }
  // A webhook can fail at any time, so the heartbeats that it is asked about are never skipped.
  doubtHeartbeats(handling.env, () => handling.env.periodic);
  const uid = newUid(handling.env);
  const apiVersion = `admission.k8s.io/${hook.admissionReviewVersions.find((one) => /^v1(beta1)?$/.test(one))}`;
  const review = { kind: 'AdmissionReview', apiVersion, request: { uid, ...request } };
  const key = `${id} ${JSON.stringify(review)}`;
  return { key, name, clientConfig, timeoutSeconds, review, phase, hook, kind, uid, apiVersion };
}

interface Response {
  readonly uid?: string;
  readonly allowed?: boolean;
  readonly status?: Status;
  readonly patch?: string;
  readonly patchType?: string;
  readonly warnings?: unknown;
}

/** The responses of webhooks that allow the request; undefined for one that has given none. A refusal is thrown. */
function responsesTo(handling: Handling, invocations: readonly Invocation[]): (Response | undefined)[] {
  if (invocations.length === 0) return [];
  const { record, warnings } = handling;
  const noted = record?.changes.length ?? 0;
  for (const { phase, name } of invocations) {
    enter(record, phase);
    note(handling, phase, name, 'waiting');
  }
  const replies = (journalOf(handling) as Journal).repliesTo(invocations);
  record?.changes.splice(noted);
  return invocations.map((invocation, index) => {
    const { phase, name, hook } = invocation;
    const response = responseIn(replies[index] as WebhookReply, invocation);
    enter(record, phase, name);
    if (typeof response === 'string' && hook.failurePolicy !== 'Ignore')
      throw refusal(internalError(`failed calling webhook "${name}": ${response}`));
    if (typeof response !== 'object') {
      note(handling, phase, name, response === undefined ? 'assumed' : 'ignored');
      return undefined;
    }
    if (Array.isArray(response.warnings)) warnings.push(...response.warnings.map(String));
    if (response.allowed !== true) throw refusal(denial(name, isFields(response.status) ? response.status : {}));
    note(handling, phase, name, response.patch ? 'patched' : 'allowed');
    return response;
  });
}

/** The response, or why the call has failed; undefined if the webhook's program is not modelled. */
function responseIn(reply: WebhookReply, { uid, apiVersion, phase }: Invocation): Response | string | undefined {
  if ('isAssumed' in reply) return undefined;
  if ('error' in reply) return `failed to call webhook: ${reply.error}`;
  const { review } = reply;
  const invalid = (why: string): string => `received invalid webhook response: ${why}`;
  if (!isFields(review.response)) return invalid('webhook response was absent');
  const response = review.response as Response;
  if (apiVersion.endsWith('beta1')) return response;
  if (response.uid !== uid) return invalid(`expected response.uid="${uid}", got "${response.uid ?? ''}"`);
  if (review.apiVersion !== apiVersion || review.kind !== 'AdmissionReview')
    return invalid(
      `expected webhook response of ${apiVersion}, Kind=AdmissionReview, got ${review.apiVersion ?? '/'}, Kind=${review.kind ?? ''}`,
    );
  if (response.patch && phase === 'validating') return invalid('validating webhook may not return response.patch');
  if (response.patch && !response.patchType)
    return invalid('webhook returned response.patch but not response.patchType');
  return response;
}

/** Source: webhook/errors/statuserror.go there */
function denial(name: string, given: Partial<Status>): Status {
  const why = given.message || given.reason;
  const message = `admission webhook "${name}" denied the request${why ? `: ${why}` : ' without explanation'}`;
  const code = Math.max(400, Number(given.code) || 0);
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, ...given, status: 'Failure', message, code };
}

/** The object after a webhook's JSON patch, with defaults for what that has added. */
function patched(
  handling: Handling,
  { name, kind }: Invocation,
  object: KubernetesObject | undefined,
  encoded: string,
): KubernetesObject | undefined {
  const failure = (why: string): Interruption => refusal(internalError(why));
  const read = parseJson(decodeBase64(String(encoded)));
  if (!('value' in read) || !Array.isArray(read.value))
    throw failure(`failed calling webhook "${name}": received undecodable patch in webhook response`);
  if (read.value.length === 0) return object;
  if (object === undefined)
    throw failure(
      `admission webhook "${name}" attempted to modify the object, which is not supported for this operation`,
    );
  let result: KubernetesObject;
  try {
    result = applyJsonPatch(
      inVersion(object, handling.info.resource, kind) as unknown as JsonObject,
      read.value,
    ) as never;
  } catch (error) {
    throw error instanceof JsonPatchError ? failure(error.message) : error;
  }
  const accepted = acceptPatched(handling, kind, object, result, 'Ignore');
  if (typeof accepted === 'string') throw failure(accepted);
  return accepted;
}
