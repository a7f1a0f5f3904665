// Writes the field numbers with which the bridge reads protobuf bodies, from the source of Kubernetes:
// `node scripts/generate/generate-protobuf.mjs <checkout> <its version> [<checkout of a newer kubernetes/api>]`.
// Field numbers are never reused, so the newest table reads older clients too. Numbers and types are those of the .proto files; what
// a field is called in JSON, and whether it is left out when empty, is only said by the Go types beside them.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import protobuf from 'protobufjs';

const [checkout, version, newerApi] = process.argv.slice(2);
if (version === undefined) {
  console.error('usage: node scripts/generate/generate-protobuf.mjs <checkout of kubernetes/kubernetes> <its version>');
  process.exit(2);
}
const staging = join(checkout, 'staging/src/k8s.io');
const api = resolve(newerApi ?? join(staging, 'api'));
const folders = [
  ...readdirSync(api).flatMap((group) => [join(api, group, 'v1'), join(api, group, 'v2')]),
  // A Job refers to types of this package.
  join(api, 'scheduling/v1alpha3'),
  ...['apis/meta/v1', 'api/resource', 'runtime', 'util/intstr'].map((path) => `apimachinery/pkg/${path}`),
  'apiextensions-apiserver/pkg/apis/apiextensions/v1',
  'kube-aggregator/pkg/apis/apiregistration/v1',
]
  .map((path) => resolve(staging, path))
  .filter((folder) => existsSync(join(folder, 'generated.proto')));

const root = new protobuf.Root();
const packages = new Map(folders.map(readPackage));
root.resolveAll();
const rows = [...packages.keys()].flatMap(({ nestedArray }) => nestedArray.filter(isSent).map(rowOf));
writeFileSync(
  new URL('../../src/server/bridge/generated/messages.ts', import.meta.url),
  `// Written by scripts/generate/generate-protobuf.mjs. Source: Kubernetes ${version} (Apache-2.0), staging/src/k8s.io/**/generated.proto.

/** By type and field number: name in JSON, type, and perhaps list, map, inline or omitempty. */
export const MESSAGES: Readonly<Record<string, Readonly<Record<number, string>>>> = {
${rows.join('\n')}
};
`,
);

function readPackage(folder) {
  const read = (file) => readFileSync(join(folder, file), 'utf8');
  const parsed = protobuf.parse(read('generated.proto'), root, { keepCase: true });
  const files = readdirSync(folder).filter((file) => file.endsWith('.go') && !/generated|_test/.test(file));
  const go = files.map(read).join('\n');
  const group = /\bGroupName = "(.*)"/.exec(go)?.[1];
  const last = parsed.package.split('.').at(-1);
  return [root.lookup(parsed.package), { prefix: group ? `${group}/${last}` : last, go }];
}

/** No client sends a list of objects. */
function isSent({ fields }) {
  return fields !== undefined && !fields.metadata?.type.endsWith('ListMeta');
}

function nameOf({ parent, name }) {
  return `${packages.get(parent).prefix}.${name}`;
}

function rowOf(type) {
  const struct = new RegExp(`^type ${type.name} struct \\{\\n([^]*?)^\\}`, 'm').exec(packages.get(type.parent).go);
  const lines = (struct?.[1] ?? '').split('\n').filter((line) => !line.trim().startsWith('//'));
  const fields = type.fieldsArray.map((field) => `${field.id}: '${describe(field, lines)}'`);
  return `  '${nameOf(type)}': { ${fields.join(', ')} },`;
}

function describe({ id, name, type, resolvedType, map, repeated }, lines) {
  const named = new RegExp(`^\\s*${name}\\s`, 'i');
  const line = lines.find((one) => named.test(one)) ?? lines.find((one) => one.includes(`,${id},`)) ?? '';
  const [json, ...options] = /json:"([^"]*)"/.exec(line)?.[1].split(',') ?? [];
  const forms = {
    map,
    list: repeated,
    inline: json === '' && resolvedType,
    // Go writes every field that is no pointer, also when nobody has set it.
    omitempty: options.includes('omitempty') && !resolvedType && !/\s\*/.test(line),
  };
  const inJson = json && json !== '-' ? json : name[0].toLowerCase() + name.slice(1);
  const form = Object.keys(forms).find((one) => forms[one]);
  return [inJson, resolvedType ? nameOf(resolvedType) : type, form].join(' ').trim();
}
