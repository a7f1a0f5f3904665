import type { Pod, Secret } from '../../../../model/api/generated/types.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { parseJson } from '../../../api/json.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { badRequest } from '../../../api/status.ts';
import { storageKey } from '../../../api/storage-keys.ts';
import { TOKEN_ISSUER, UNKNOWN_USER, userOfToken } from '../../../api/tokens.ts';
import { uidFrom } from '../../../api/uid.ts';
import type { Env } from '../../../kernel/types.ts';
import { userOf } from '../authentication.ts';
import { answer, type Handling, type Result, refuse } from '../server.ts';
import type { ApiServerState } from '../state.ts';

interface Named {
  readonly name?: string;
  readonly uid?: string;
}

interface Claims {
  readonly iss?: string;
  readonly aud?: readonly string[];
  readonly exp?: number;
  readonly jti?: string;
  readonly 'kubernetes.io'?: { readonly namespace?: string } & Partial<Record<keyof typeof BOUND, Named>>;
}

/** What a token can be bound to: it is valid only while that object exists. */
const BOUND = { serviceaccount: kinds.serviceaccounts, pod: kinds.pods, secret: kinds.secrets, node: kinds.nodes };

/**
 * Says whom a service account's token names. As everywhere in the model, its signature is not checked.
 * Source: pkg/registry/authentication/tokenreview/storage.go, pkg/serviceaccount/claims.go
 */
export function reviewToken(handling: Handling, spec: { token?: unknown; audiences?: unknown }): Result {
  if (!spec.token) return refuse(badRequest('token is required for TokenReview in authentication'));
  const audiences = Array.isArray(spec.audiences) && spec.audiences.length > 0 ? spec.audiences : [TOKEN_ISSUER];
  const found = identify(handling.state, handling.env, String(spec.token), audiences);
  const status = typeof found === 'string' ? { user: {}, error: found } : { authenticated: true, ...found };
  const { kind, apiVersion } = handling.info.resource;
  return answer(201, { kind, apiVersion, metadata: {}, spec, status });
}

export function userOfAccountToken(state: ApiServerState, env: Env, token: string): string {
  const isValid = typeof identify(state, env, token, [TOKEN_ISSUER]) !== 'string' || isInSecret(state, token);
  return isValid ? userOfToken(token) : UNKNOWN_USER;
}

/** The token of a Secret does not expire, and is valid while that Secret exists. Source: pkg/serviceaccount/legacy.go */
function isInSecret({ objects }: ApiServerState, token: string): boolean {
  const secrets = objects.by('collection', `${kinds.secrets.storage}${userOfToken(token).split(':')[2]}/`) as Secret[];
  const claimsOf = (one: string): string | undefined => one.split('.')[1];
  return secrets.some(
    ({ type, data }) =>
      type === 'kubernetes.io/service-account-token' && claimsOf(decodeBase64(data?.token ?? '')) === claimsOf(token),
  );
}

function claimsIn(token: string): Claims {
  const read = parseJson(decodeBase64(token.split('.')[1]?.replaceAll('-', '+').replaceAll('_', '/') ?? ''));
  return (('value' in read && read.value) || {}) as Claims;
}

export function nodeOfToken({ objects }: ApiServerState, token: string): string | undefined {
  const { namespace, pod, node } = claimsIn(token)['kubernetes.io'] ?? {};
  if (!pod?.name) return node?.name;
  return (objects.get(storageKey(kinds.pods, namespace, pod.name)) as Pod | undefined)?.spec.nodeName;
}

function identify(state: ApiServerState, env: Env, token: string, wanted: readonly string[]): object | string {
  const { iss, aud, exp, jti, 'kubernetes.io': about } = claimsIn(token);
  if (iss !== TOKEN_ISSUER || !about?.serviceaccount || !Array.isArray(aud)) return 'invalid bearer token';
  const invalid = (why: string): string => `[invalid bearer token, ${why}]`;
  const audiences = wanted.filter((one) => aud.includes(one));
  if (audiences.length === 0)
    return invalid(
      `token audiences ${JSON.stringify(aud)} is invalid for the target audiences ${JSON.stringify(wanted)}`,
    );
  if (exp !== undefined && exp * 1000 < env.wallNow) return invalid('service account token has expired');
  const objectOf = (claim: keyof typeof BOUND, name = about[claim]?.name) =>
    state.objects.get(storageKey(BOUND[claim], BOUND[claim].namespaced ? about.namespace : undefined, String(name)));
  for (const claim of Object.keys(BOUND) as (keyof typeof BOUND)[]) {
    const uid = objectOf(claim)?.metadata.uid;
    if (about[claim] && (uid === undefined || uid !== (about[claim].uid ?? uid)))
      return invalid('service account token has been invalidated');
  }
  const pod = about.pod && (objectOf('pod') as Pod);
  const node = objectOf('node', pod?.spec.nodeName);
  const facts = {
    'credential-id': `JTI=${jti ?? uidFrom(token)}`,
    'node-name': node?.metadata.name,
    'node-uid': node?.metadata.uid,
    'pod-name': pod?.metadata.name,
    'pod-uid': pod?.metadata.uid,
  };
  const extra = Object.entries(facts).flatMap(([key, value]) =>
    value ? [[`authentication.kubernetes.io/${key}`, [value]]] : [],
  );
  const { name: username, groups } = userOf(`system:serviceaccount:${about.namespace}:${about.serviceaccount.name}`);
  const uid = objectOf('serviceaccount')?.metadata.uid;
  return { user: { username, uid, groups, extra: Object.fromEntries(extra) }, audiences };
}
