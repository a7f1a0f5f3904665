import type { Secret } from '../../../model/api/generated/types.ts';
import { checkConfigMapKey } from '../../../model/api/names.ts';
import { base64Length, decodeBase64, encodeBase64 } from '../base64.ts';
import { parseJson } from '../json.ts';
import { fill } from '../share.ts';
import { complain, type Errors, IMMUTABLE, invalid, required, tooLong } from '../validation/field.ts';
import { countOf, created } from './columns.ts';
import { MAX_DATA_BYTES, validateFrozen } from './data.ts';
import { selectable } from './fields.ts';
import { kind } from './kind.ts';
import { keyPairFault } from './tls.ts';

export const secret = kind<Secret>('v1', 'Secret', {
  defaults: fillIn,
  checks: {
    create: validate,
    update(errors, secret, old) {
      if (secret.type !== old.type) invalid(errors, 'type', secret.type, IMMUTABLE);
      validateFrozen(errors, secret, old, ['data']);
      validate(errors, secret);
    },
  },
  warnings({ type, data }) {
    const fault = type === 'kubernetes.io/tls' ? keyPairFault(data?.['tls.crt'], data?.['tls.key']) : undefined;
    return fault === undefined ? [] : [fault];
  },
  columns: {
    names: 'Name,Type,Data,Age',
    cells: (secret, now) => [secret.metadata.name, secret.type ?? '', countOf(secret.data), created(secret, now)],
  },
  fields: selectable('type'),
});

/** `stringData` is only for writing: it becomes `data`, and wins over it. */
function fillIn(given: Secret): Secret {
  const secret = fill(given, { type: 'Opaque' });
  if (secret.stringData === undefined) return secret;
  const { stringData, ...rest } = secret;
  const data = { ...secret.data };
  for (const key in stringData) data[key] = encodeBase64(stringData[key] as string);
  return { ...rest, data };
}

const SSH_KEY = 'ssh-privatekey';

/** What a type of Secret has to hold. */
const KEYS: ReadonlyMap<string, readonly string[]> = new Map([
  ['kubernetes.io/dockercfg', ['.dockercfg']],
  ['kubernetes.io/dockerconfigjson', ['.dockerconfigjson']],
  ['kubernetes.io/ssh-auth', [SSH_KEY]],
  ['kubernetes.io/tls', ['tls.crt', 'tls.key']],
]);

/** Source: pkg/apis/core/validation/validation.go (ValidateSecret) */
function validate(errors: Errors, secret: Secret): void {
  let size = 0;
  for (const key in secret.data) {
    complain(errors, `data[${key}]`, key, checkConfigMapKey(key));
    size += base64Length(secret.data[key] as string);
  }
  if (size > MAX_DATA_BYTES) tooLong(errors, 'data', MAX_DATA_BYTES);
  for (const key of KEYS.get(secret.type ?? '') ?? [])
    if (secret.data?.[key] === undefined || (key === SSH_KEY && secret.data[key] === ''))
      required(errors, `data[${key}]`);
    else if (key.startsWith('.docker')) validateLogins(errors, `data[${key}]`, decodeBase64(secret.data[key]));
  const has = (key: string) => secret.data?.[key] !== undefined;
  if (secret.type === 'kubernetes.io/basic-auth' && !has('username') && !has('password')) {
    required(errors, 'data[username]');
    required(errors, 'data[password]');
  }
  const account = 'kubernetes.io/service-account.name';
  if (secret.type === 'kubernetes.io/service-account-token' && !secret.metadata.annotations?.[account])
    required(errors, `metadata.annotations[${account}]`);
}

/** Logins to registries have to be an object of JSON. */
function validateLogins(errors: Errors, field: string, text: string): void {
  const result = parseJson(text);
  const why = 'error' in result ? result.error : notAnObject(result.value);
  if (why !== undefined) invalid(errors, field, '<secret contents redacted>', why);
}

function notAnObject(value: unknown): string | undefined {
  if (value === null || (typeof value === 'object' && !Array.isArray(value))) return undefined;
  const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  return `json: cannot unmarshal ${type} into Go value of type map[string]interface {}`;
}
