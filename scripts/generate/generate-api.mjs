// Writes the API's types and schemas from the recorded OpenAPI document.
// Run it with `npm run generate` after a kind came to src/engine/api/kinds, or the record or the tables below changed.
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isServedBy, KINDS } from '../../src/engine/api/kinds/index.ts';
import { ON_DEMAND } from '../../src/engine/api/kinds/on-demand/names.ts';
import { applyMergePatch } from '../../src/engine/api/patch/merge-patch.ts';
import { FEATURES } from '../../src/model/versions/features.ts';
import { DEFAULT_VERSION, VERSIONS } from '../../src/model/versions/releases.ts';
import { API_SERVICE_SCHEMAS } from './apiservice-schemas.mjs';
import { DISABLED_FIELDS } from './disabled-fields.mjs';
import {
  NULL_LISTS,
  NULL_TIMES,
  ODD_NUMBERS,
  PLAIN_BOOLEANS,
  PLAIN_NUMBERS,
  POINTER_NUMBERS,
  POINTER_STRINGS,
} from './go-field-traits.mjs';

const RECORDS = ['schemas', 'resource'].map((name) => `src/engine/testdata/golden/openapi-${name}-v1.35.json`);
const TYPES = 'src/model/api/generated/types.ts';
const SCHEMAS = 'src/engine/api/generated/schemas.ts';

const ON_DEMAND_SCHEMAS = 'src/engine/api/generated/on-demand-schemas.ts';

const readJson = (path) => JSON.parse(readFileSync(resolve(path), 'utf8'));

/** The schemas of each version. A later version is recorded as a merge patch of the one before it. */
const documents = { [DEFAULT_VERSION]: Object.assign({}, ...RECORDS.map(readJson), API_SERVICE_SCHEMAS) };
const LATER_VERSIONS = VERSIONS.slice(1);
for (const [index, version] of LATER_VERSIONS.entries()) {
  const changes = readJson(`src/engine/testdata/golden/openapi-changes-v${version}.json`);
  documents[version] = applyMergePatch(documents[VERSIONS[index]], changes);
}

/** The union of all versions. Where they disagree, the oldest decides, so that no type changes under a program. */
const schemas = {};
for (const [name, schema] of Object.values(documents).flatMap(Object.entries)) {
  const older = schemas[name] ?? schema;
  const added = Object.entries(schema.properties ?? {}).filter(([field]) => !(field in older.properties));
  schemas[name] = { ...older, properties: { ...older.properties, ...Object.fromEntries(added) } };
}

/** Bodies that are sent to a modelled resource without being stored. */
const REQUEST_BODIES = [
  'core.v1.Binding',
  'policy.v1.Eviction',
  'autoscaling.v1.Scale',
  'autoscaling.v1.HorizontalPodAutoscaler',
  'meta.v1.DeleteOptions',
];

/** Schemas whose short name another one has. */
const OTHER_NAMES = {
  'autoscaling.v1.HorizontalPodAutoscaler': 'AutoscalerV1',
  'autoscaling.v1.HorizontalPodAutoscalerSpec': 'AutoscalerV1Spec',
  'autoscaling.v1.HorizontalPodAutoscalerStatus': 'AutoscalerV1Status',
  'autoscaling.v1.CrossVersionObjectReference': 'AutoscalerV1Reference',
  'core.v1.EndpointPort': 'EndpointsPort',
  'core.v1.ResourceClaim': 'ContainerResourceClaim',
  'flowcontrol.v1.Subject': 'FlowSubject',
  'storage.v1.TokenRequest': 'DriverTokenRequest',
  'events.v1.Event': 'EventsEvent',
  'events.v1.EventSeries': 'EventsEventSeries',
  'apiextensions.v1.ServiceReference': 'ConversionServiceReference',
  'apiextensions.v1.WebhookClientConfig': 'ConversionClientConfig',
};

/** Schemas that TypeScript writes as a plain type. */
const SCALARS = {
  'apimachinery.pkg.api.resource.Quantity': 'Quantity',
  'apimachinery.pkg.apis.meta.v1.Time': 'Time',
  'apimachinery.pkg.apis.meta.v1.MicroTime': 'MicroTime',
  'apimachinery.pkg.util.intstr.IntOrString': 'IntOrString',
  'apimachinery.pkg.apis.meta.v1.FieldsV1': 'Json',
  'apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON': 'Json',
  'apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrArray': 'Json',
  'apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrBool': 'Json',
  'apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaPropsOrStringArray': 'Json',
  'apiextensions-apiserver.pkg.apis.apiextensions.v1.CustomResourceSubresourceStatus': 'Json',
  'apimachinery.pkg.runtime.RawExtension': 'Json',
  'apimachinery.pkg.apis.meta.v1.Patch': 'Json',
};

const longName = (short) => {
  const [group] = short.split('.');
  return group === 'meta' ? `io.k8s.apimachinery.pkg.apis.${short}` : `io.k8s.api.${short}`;
};
/** The schemas of kinds that are served: their objects are stored. */
const STORED = KINDS.map(({ group, version, kind }) => {
  const isIt = (gvk) => gvk.group === group && gvk.version === version && gvk.kind === kind;
  const found = Object.keys(schemas).find((name) => schemas[name]['x-kubernetes-group-version-kind']?.some(isIt));
  if (!found) throw new Error(`the record has no schema for ${group}/${version} ${kind}`);
  return found;
});
const BODIES = REQUEST_BODIES.map(longName);
/** Their schemas are loaded with the rest of what the API server knows about them. */
const LATER = [...STORED.filter((_, i) => Object.values(ON_DEMAND).includes(KINDS[i])), longName('events.v1.Event')];
const refName = (ref) => ref.slice('#/components/schemas/'.length);
const quoted = (text) => `'${text}'`;
const nameOf = (long) => OTHER_NAMES[long.split('.').slice(-3).join('.')] ?? long.slice(long.lastIndexOf('.') + 1);
const scalarOf = (name) => SCALARS[name.replace(/^io\.k8s\./, '')];
const isInterface = (name) => schemas[name]?.type === 'object' && !scalarOf(name);

/** All object schemas that can be reached from the given roots, roots first. */
function reachable(roots, document = schemas) {
  const found = new Set();
  const visit = (name) => {
    if (found.has(name) || !isInterface(name)) return;
    found.add(name);
    for (const property of Object.values(document[name].properties ?? {})) visitNode(property);
  };
  const visitNode = (node) => {
    if (node.$ref) visit(refName(node.$ref));
    if (node.items) visitNode(node.items);
    if (node.additionalProperties) visitNode(node.additionalProperties);
  };
  for (const root of roots) {
    if (!document[root]) throw new Error(`the record has no schema ${root}`);
    visit(root);
  }
  return found;
}

/** Short names, made longer only where two schemas would share one. */
function uniqueNames(names) {
  const taken = new Map();
  for (const name of [...names].sort()) {
    const short = nameOf(name);
    if (taken.has(short)) throw new Error(`${name} and ${taken.get(short)} share a name`);
    taken.set(short, name);
  }
  return taken;
}

function tsType(node, field) {
  if (node.$ref) {
    const name = refName(node.$ref);
    return scalarOf(name) ?? (isInterface(name) ? nameOf(name) : 'Json');
  }
  if (node.type === 'array') {
    const item = tsType(node.items, field);
    return item.includes(' ') ? `(${item})[]` : `${item}[]`;
  }
  if (node.type === 'object') {
    return node.additionalProperties ? `Record<string, ${tsType(node.additionalProperties, field)}>` : 'Json';
  }
  if (node.enum && node.enum.length > 0) return node.enum.map((value) => quoted(value)).join(' | ');
  return { string: 'string', integer: 'number', number: 'number', boolean: 'boolean' }[node.type] ?? 'Json';
}

function interfaceOf(name, isRoot) {
  const schema = schemas[name];
  const required = new Set(schema.required ?? []);
  const [kind] = (schema['x-kubernetes-group-version-kind'] ?? []).filter((gvk) => name.endsWith(`.${gvk.kind}`));
  const lines = Object.entries(schema.properties ?? {}).map(([field, node]) => {
    let type = tsType(node, field);
    let optional = !required.has(field);
    if (isRoot && kind && nameOf(name) !== 'DeleteOptions') {
      if (field === 'kind') type = quoted(kind.kind);
      if (field === 'apiVersion') type = quoted(kind.group === '' ? kind.version : `${kind.group}/${kind.version}`);
      // A stored object always has these: the server writes them even when they are empty.
      if (field === 'apiVersion' || field === 'kind' || field === 'metadata' || field === 'spec') optional = false;
    } else if (type === 'ObjectMeta') {
      type = 'TemplateMeta';
    }
    if (nameOf(name) === 'ObjectMeta' && field === 'name') optional = false;
    if (nameOf(name) === 'PodCondition' && field === 'lastProbeTime') type = 'Time | null';
    const key = /^[A-Za-z_$][\w$]*$/.test(field) ? field : quoted(field);
    return `  ${key}${optional ? '?' : ''}: ${type};`;
  });
  return `export interface ${nameOf(name)} {\n${lines.join('\n')}\n}\n`;
}

const HEADER = `// Generated by scripts/generate/generate-api.mjs from the recorded OpenAPI documents of Kubernetes. Do not edit.
`;

function writeTypes() {
  const roots = [...STORED, ...BODIES, ...LATER, longName('meta.v1.Status')];
  const names = reachable(roots);
  uniqueNames(names);
  const rootSet = new Set(roots);
  const body = [...names]
    .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1))
    .map((name) => interfaceOf(name, rootSet.has(name)));
  const text = `${HEADER}
/** Any JSON value. */
export type Json = unknown;
/** Text such as \`100m\` or \`1.5Gi\`; a stored object holds the canonical form. */
export type Quantity = string;
/** RFC 3339, whole seconds, UTC. */
export type Time = string;
/** RFC 3339, six decimals, UTC. */
export type MicroTime = string;
export type IntOrString = number | string;
/** Metadata of a template: as ObjectMeta, but nothing is always there. */
export type TemplateMeta = Partial<ObjectMeta>;
/** The kinds that the API server stores. */
export type KindName =
${KINDS.map(({ kind }) => `  | '${kind}'`)
  .sort()
  .join('\n')};

${body.join('\n')}`;
  writeFileSync(resolve(TYPES), text);
  return names.size;
}

/** The short code of a schema's type; `schema.ts` reads it back. */
function typeCode(node) {
  if (node.$ref) {
    const name = refName(node.$ref);
    const scalar = scalarOf(name);
    return scalar ? { Quantity: 'q', Time: 't', MicroTime: 'u', IntOrString: 'x', Json: 'j' }[scalar] : nameOf(name);
  }
  if (node.type === 'array') return `[${typeCode(node.items)}]`;
  if (node.type === 'object') return `{${typeCode(node.additionalProperties)}}`;
  if (node.type === 'string') return node.format === 'byte' ? 'y' : 's';
  if (node.type === 'integer') return node.format === 'int64' ? 'l' : 'i';
  return { boolean: 'b', number: 'd' }[node.type];
}

/** `!`: always stored, `*`: a pointer, `0`: stored as null when empty, '': left out when empty. */
function presence(struct, field, node, required) {
  const path = `${struct}.${field}`;
  const code = typeCode(node);
  if (NULL_TIMES.has(path) || NULL_LISTS.has(path)) return '0';
  if (code === 's') {
    if (node.default === '') return '!';
    return POINTER_STRINGS.has(path) || POINTER_STRINGS.has(`${struct}.*`) ? '*' : '';
  }
  if (code === 'i' || code === 'l') {
    if (path in ODD_NUMBERS) return ODD_NUMBERS[path];
    if (node.default === 0 && !path.startsWith('Scale')) return '!';
    return PLAIN_NUMBERS.has(field) && !POINTER_NUMBERS.has(path) ? '' : '*';
  }
  const isPlain = PLAIN_BOOLEANS.has(field) && path !== 'CSIVolumeSource.readOnly';
  if (code === 'b') return node.default === false ? '!' : isPlain ? '' : '*';
  if (code === 'x') return '*';
  if (code === 'y') return required ? '!' : '';
  if (path === 'ResourceFieldSelector.divisor') return '!';
  if (code.startsWith('[') || code.startsWith('{')) return required ? '!' : '';
  return node.$ref && node.default !== undefined ? '!' : '*';
}

function fieldLine(name, field, node, required) {
  // How a field is stored follows from its Go type, which stays when a later version calls the field optional.
  const wasRequired = schemas[name].required?.includes(field) ?? false;
  const parts = [field, presence(nameOf(name), field, node, wasRequired) + typeCode(node)];
  const strategy = (node['x-kubernetes-patch-strategy'] ?? '').split(',');
  const mergeKey = node['x-kubernetes-patch-merge-key'] ?? '';
  if (required) parts.push('r');
  if (node['x-kubernetes-list-type'] === 'map') parts.push(`k${node['x-kubernetes-list-map-keys'].join(',')}`);
  if (node['x-kubernetes-list-type'] === 'set') parts.push('t');
  if (strategy.includes('merge')) parts.push(`m${mergeKey}`);
  if (strategy.includes('retainKeys')) parts.push('R');
  if (strategy.includes('replace')) parts.push('P');
  if (node['x-kubernetes-map-type'] === 'atomic') parts.push('A');
  if (node.enum?.length > 0) parts.push(`e${node.enum.join('|')}`);
  if (node.default !== undefined && !['{}', '""', '0', 'false'].includes(JSON.stringify(node.default)))
    parts.push(`d${node.default}`);
  return parts.join(' ');
}

/** The parts of a struct's line in one version, by field name. */
function fieldLines(name, version) {
  const schema = documents[version][name] ?? {};
  const lines = new Map(schema['x-kubernetes-map-type'] === 'atomic' ? [['A', 'A']] : []);
  for (const [field, node] of Object.entries(schema.properties ?? {})) {
    const isDisabled = DISABLED_FIELDS[version]?.includes(`${nameOf(name)}.${field}`);
    lines.set(field, fieldLine(name, field, node, schema.required?.includes(field)) + (isDisabled ? ' X' : ''));
  }
  return lines;
}

const sorted = (names) => [...names].sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));

function writeSchemas(path, constant, names, more = '') {
  const lines = sorted(names).map(
    (name) => `  ${nameOf(name)}: () => ${quoted([...fieldLines(name, DEFAULT_VERSION).values()].join(';'))},`,
  );
  const text = `${HEADER}
/**
 * One line per struct, fields separated by semicolons; \`schema.ts\` says how to read it. Behind functions, so that the
 * lines which nobody reads at first can be loaded later.
 */
export const ${constant}: Readonly<Record<string, () => string>> = {
${lines.join('\n')}
};
${more}`;
  writeFileSync(resolve(path), text);
  console.log(`${path}: ${lines.length} structs`);
}

function structsOf(version) {
  const unserved = STORED.filter((_, index) => !isServedBy(version, KINDS[index]));
  const roots = [...STORED, ...BODIES, ...LATER].filter((name) => !unserved.includes(name));
  return reachable(roots, documents[version]);
}

function writeChanges(version) {
  const added = [];
  const changed = [];
  for (const name of sorted(structsOf(version))) {
    const before = oldest.has(name) ? fieldLines(name, DEFAULT_VERSION) : new Map();
    const after = fieldLines(name, version);
    const removed = [...before.keys()].filter((field) => !after.has(field));
    const lines = [...after].filter(([field, line]) => before.get(field) !== line).map(([, line]) => line);
    const row = `    ${nameOf(name)}: ${quoted([...lines, ...removed].join(';'))},`;
    if (!oldest.has(name)) added.push(row);
    else if (lines.length + removed.length > 0) changed.push(row);
  }
  const text = `${HEADER}
/** How the schemas of ${version} differ from those of ${DEFAULT_VERSION}; \`schema.ts\` says how to read it. */
export const SCHEMA_CHANGES = {
  added: {
${added.join('\n')}
  },
  changed: {
${changed.join('\n')}
  },
};
`;
  writeFileSync(resolve(`src/engine/api/generated/changes-${version.replace('.', '-')}.ts`), text);
}

function firstVersions() {
  const rows = KINDS.flatMap(({ feature }, index) =>
    [...reachable(feature ? [STORED[index]] : [])]
      .filter((name) => !oldest.has(name))
      .map((name) => `  ${nameOf(name)}: '${FEATURES[feature]}',`),
  );
  return `
/** The structs of kinds that ${DEFAULT_VERSION} lacks, each with the first version that has it. */
export const FIRST_VERSIONS: Readonly<Record<string, string>> = {
${[...new Set(rows)].join('\n')}
};
`;
}

const oldest = structsOf(DEFAULT_VERSION);
const first = reachable([...STORED.filter((name) => !LATER.includes(name)), ...BODIES], documents[DEFAULT_VERSION]);
writeSchemas(SCHEMAS, 'SCHEMAS', first, firstVersions());
writeSchemas(
  ON_DEMAND_SCHEMAS,
  'ON_DEMAND_SCHEMAS',
  [...oldest].filter((name) => !first.has(name)),
);
for (const version of LATER_VERSIONS) writeChanges(version);
console.log(`types.ts: ${writeTypes()} interfaces`);
