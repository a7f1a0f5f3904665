import type { ServiceAccount } from '../../../model/api/generated/types.ts';
import { hexText } from '../../../model/api/names.ts';
import { invalidStatus, notFound } from '../../api/status.ts';
import { toRFC3339 } from '../../api/time.ts';
import { TOKEN_ISSUER, tokenOf, validateTokenLife } from '../../api/tokens.ts';
import type { Errors } from '../../api/validation/field.ts';
import { answer, current, type Handling, keyOfRequest, type Result, refuse } from './server.ts';

const HOUR_S = 3600;

interface TokenSpec {
  readonly audiences?: readonly string[];
  readonly expirationSeconds?: number;
  readonly boundObjectRef?: { readonly kind?: string; readonly name?: string; readonly uid?: string };
}

/**
 * A token for a service account. It says whom it names, which is all that counts here: nobody checks its signature.
 * Source: pkg/registry/core/serviceaccount/storage/token.go
 */
export function createToken(handling: Handling): Result {
  const { info, request, env } = handling;
  const account = current(handling, keyOfRequest(handling)) as ServiceAccount | undefined;
  if (account === undefined) return refuse(notFound(info.resource, info.name));
  const { spec = {} } = (request.body ?? {}) as { spec?: TokenSpec };
  const { expirationSeconds = HOUR_S, audiences = [], boundObjectRef } = spec;
  const errors: Errors = [];
  validateTokenLife(errors, 'spec.expirationSeconds', expirationSeconds);
  if (errors.length > 0) return refuse(invalidStatus('TokenRequest', 'authentication.k8s.io', '', errors));
  const now = Math.floor(env.wallNow / 1000);
  const { namespace = '', name, uid } = account.metadata;
  const wanted = audiences.length > 0 ? audiences : [TOKEN_ISSUER];
  const bound = boundObjectRef && {
    [String(boundObjectRef.kind).toLowerCase()]: { name: boundObjectRef.name, uid: boundObjectRef.uid },
  };
  const claims = {
    aud: wanted,
    exp: now + expirationSeconds,
    iat: now,
    iss: TOKEN_ISSUER,
    jti: hexText(words(handling, 4), true),
    'kubernetes.io': { namespace, ...bound, serviceaccount: { name, uid } },
    nbf: now,
    sub: `system:serviceaccount:${namespace}:${name}`,
  };
  const token = tokenOf(claims, hexText(words(handling, 32)));
  const status = { expirationTimestamp: toRFC3339((now + expirationSeconds) * 1000), token };
  const metadata = { name, namespace, creationTimestamp: toRFC3339(env.wallNow) };
  const asked = { audiences: wanted, boundObjectRef: boundObjectRef ?? null, expirationSeconds };
  return answer(201, { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1', metadata, spec: asked, status });
}

const words = ({ env }: Handling, count: number): number[] =>
  Array.from({ length: count }, () => Math.floor(env.random() * 2 ** 32));
