import type { Pod } from '../../../../model/api/generated/types.ts';
import { decodeBase64 } from '../../../api/base64.ts';
import { parseJson } from '../../../api/json.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { badRequest } from '../../../api/status.ts';
import { storageKey } from '../../../api/storage-keys.ts';
import { TOKEN_ISSUER } from '../../../api/tokens.ts';
import { uidFrom } from '../../../api/uid.ts';
import { userOf } from '../authentication.ts';
import { answer, current, type Handling, type Result, refuse } from '../server.ts';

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
  const found = identify(handling, String(spec.token), audiences);
  const status = typeof found === 'string' ? { user: {}, error: found } : { authenticated: true, ...found };
  const { kind, apiVersion } = handling.info.resource;
  return answer(201, { kind, apiVersion, metadata: {}, spec, status });
}

function identify(handling: Handling, token: string, wanted: readonly string[]): object | string {
  const read = parseJson(decodeBase64(token.split('.')[1]?.replaceAll('-', '+').replaceAll('_', '/') ?? ''));
  const { iss, aud, exp, jti, 'kubernetes.io': about } = (('value' in read && read.value) || {}) as Claims;
  if (iss !== TOKEN_ISSUER || !about?.serviceaccount || !Array.isArray(aud)) return 'invalid bearer token';
  const invalid = (why: string): string => `[invalid bearer token, ${why}]`;
  const audiences = wanted.filter((one) => aud.includes(one));
  if (audiences.length === 0)
    return invalid(
      `token audiences ${JSON.stringify(aud)} is invalid for the target audiences ${JSON.stringify(wanted)}`,
    );
  if (exp !== undefined && exp * 1000 < handling.env.wallNow) return invalid('service account token has expired');
  const objectOf = (claim: keyof typeof BOUND, name = about[claim]?.name) =>
    current(handling, storageKey(BOUND[claim], BOUND[claim].namespaced ? about.namespace : undefined, String(name)));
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
