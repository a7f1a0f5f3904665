import { CONFIG_MAP_KEY_TEXT } from '../../../../model/api/names.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { encodeBase64 } from '../../../api/base64.ts';
import { goJson } from '../../../api/go-json.ts';
import { sha256Hex } from '../../../kernel/sha256.ts';
import { absolute } from '../../laptop/paths.ts';
import { type Invocation, listDirectory, type Run, readFile } from '../../laptop/program.ts';
import { wrong } from '../failure.ts';

/** Where the data of a ConfigMap or Secret comes from. */
export interface Sources {
  readonly literals: readonly string[];
  readonly files: readonly string[];
  readonly envs: readonly string[];
}

type Data = Record<string, string>;

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/create/create_configmap.go */
export function* configMap(invocation: Invocation, name: string, sources: Sources): Run<KubernetesObject> {
  const data = yield* dataFrom(invocation, 'ConfigMap', name, sources);
  const filled = Object.keys(data).length > 0 && { data };
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, ...filled } as KubernetesObject;
}

/** Source: pkg/cmd/create/create_secret.go */
export function* genericSecret(
  invocation: Invocation,
  name: string,
  type: string,
  sources: Sources,
): Run<KubernetesObject> {
  return secretOf(name, type, yield* dataFrom(invocation, 'Secret', name, sources));
}

export function secretOf(name: string, type: string, data: Data): KubernetesObject {
  const encoded = Object.fromEntries(Object.entries(data).map(([key, text]) => [key, encodeBase64(text)]));
  const filled = { ...(Object.keys(data).length > 0 && { data: encoded }), ...(type !== '' && { type }) };
  return { apiVersion: 'v1', kind: 'Secret', metadata: { name }, ...filled } as KubernetesObject;
}

function* dataFrom(invocation: Invocation, kind: string, name: string, sources: Sources): Run<Data> {
  const { literals, files, envs } = sources;
  const data: Data = {};
  const add = (key: string, text: string): void => {
    if (!/^[-._a-zA-Z0-9]+$/.test(key))
      throw wrong(`${JSON.stringify(key)} is not a valid key name for a ${kind}: ${CONFIG_MAP_KEY_TEXT}`);
    if (Object.hasOwn(data, key))
      throw wrong(
        `cannot add key ${JSON.stringify(key)}, another key by that name already exists in Data for ${kind} ${JSON.stringify(name)}`,
      );
    data[key] = text;
  };
  for (const source of files) for (const [key, text] of yield* filesOf(invocation, source)) add(key, text);
  for (const literal of literals) {
    const equals = literal.indexOf('=');
    if (equals < 1) throw wrong(`invalid literal source ${literal}, expected key=value`);
    add(literal.slice(0, equals), literal.slice(equals + 1));
  }
  for (const path of envs)
    for (const [key, text] of linesOf(invocation, yield* contentOf(invocation, path))) add(key, text);
  return data;
}

/** `app.properties`, `key=app.properties` or a folder. */
function* filesOf(invocation: Invocation, source: string): Run<readonly (readonly [string, string])[]> {
  const [key, path = ''] = source.includes('=') ? source.split(/=([\s\S]*)/, 2) : [undefined, source];
  const whole = absolute(invocation, path);
  const names = yield* listDirectory(whole);
  if (names === undefined)
    return [[key ?? whole.slice(whole.lastIndexOf('/') + 1), yield* contentOf(invocation, path)]];
  if (key !== undefined) throw wrong('cannot give a key name for a directory path');
  const found: [string, string][] = [];
  for (const name of names) {
    const text = yield* readFile(`${whole}/${name}`);
    if (text !== undefined) found.push([name, text]);
  }
  return found;
}

/** The text of a file that has to be there. */
export function* contentOf(invocation: Invocation, path: string): Run<string> {
  const text = yield* readFile(absolute(invocation, path));
  if (text === undefined) throw wrong(`error reading ${path}: no such file or directory`);
  return text;
}

/** `KEY=value` lines; a key alone has its value from the environment. */
function linesOf({ env }: Invocation, text: string): (readonly [string, string])[] {
  return text.split(/\r?\n/).flatMap((line) => {
    const trimmed = line.trimStart();
    if (trimmed === '' || trimmed.startsWith('#')) return [];
    const [key = '', value] = trimmed.split(/=([\s\S]*)/, 2);
    return [[key, value ?? env[key] ?? ''] as const];
  });
}

/** The name with a hash of the content behind it. Source: staging/src/k8s.io/kubectl/pkg/util/hash/hash.go */
export function withHash(object: KubernetesObject): KubernetesObject {
  const { metadata } = object;
  return { ...object, metadata: { ...metadata, name: `${metadata.name}-${hashOf(object, metadata.name)}` } };
}

/** kubectl hashes the name too; kustomize an empty one. */
export function hashOf(object: KubernetesObject, name: string): string {
  const { kind, data, type } = object as KubernetesObject & { readonly data?: Data; readonly type?: string };
  const text = goJson({
    kind,
    name,
    data: data ?? (name === '' ? '' : {}),
    ...(kind === 'Secret' && { type: type ?? '' }),
  });
  const letters: Readonly<Record<string, string>> = { 0: 'g', 1: 'h', 3: 'k', a: 'm', e: 't' };
  return [...sha256Hex(text).slice(0, 10)].map((c) => letters[c] ?? c).join('');
}
