import { groupVersionPath } from '../../api/resources.ts';
import type { Run } from '../laptop/program.ts';
import { find, fullName, groupVersion, resourceNamed, resources } from './discovery.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';

interface Schema {
  readonly $ref?: string;
  readonly allOf?: readonly Schema[];
  readonly type?: string;
  readonly description?: string;
  readonly externalDocs?: { readonly description?: string; readonly url?: string };
  readonly enum?: readonly unknown[];
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly properties?: Schemas;
  readonly 'x-kubernetes-group-version-kind'?: readonly { readonly kind: string }[];
}

type Schemas = Readonly<Record<string, Schema>>;

/** Prints a type or field from the server's OpenAPI document. Source: staging/src/k8s.io/kubectl/pkg/explain/v2 */
export function* explain(kubectl: Kubectl): Run {
  const { args, flags } = kubectl;
  const [asked] = args;
  if (asked === undefined)
    throw wrong(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  if (args.length > 1) throw wrong('We accept only this format: explain RESOURCE');
  const maxDepth = flags.number('max-depth') ?? 0;
  if (maxDepth > 0 && !flags.isOn('recursive')) throw wrong('--max-depth requires --recursive');
  if (maxDepth < 0) throw wrong('--max-depth must be non-negative');
  const all = yield* resources(kubectl);
  const whole = all.map(fullName).findLast((name) => `${asked}.`.startsWith(`${name}.`)) ?? asked.replace(/\..*/, '');
  const resource = find(all, whole) ?? (yield* resourceNamed(kubectl, whole));
  const { group, kind, plural } = resource;
  const apiVersion = flags.text('api-version') || groupVersion(resource);
  const path = `/openapi/v3${groupVersionPath({ group, apiVersion })}`;
  const { body } = yield* kubectl.ask({ method: 'GET', path });
  const schemas = (body as { components?: { schemas: Schemas } }).components?.schemas ?? {};
  let schema = Object.values(schemas).find((one) => one['x-kubernetes-group-version-kind']?.[0]?.kind === kind);
  if (schema === undefined) throw wrong(`couldn't find resource for "${apiVersion}, Resource=${plural}"`);
  kubectl.out(
    `${group && `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${apiVersion.split('/').at(-1)}\n\n`,
  );
  const fields = asked.slice(whole.length).split('.').filter(Boolean);
  for (const field of fields) {
    const properties: Schemas = layersOf(schemas, schema).at(-1)?.properties ?? {};
    if (!Object.hasOwn(properties, field)) throw wrong(`field "${field}" does not exist`);
    schema = properties[field] as Schema;
  }
  const values = schema.enum ? `ENUM:${schema.enum.map((value) => `\n    ${value || '""'}`).join('')}` : '';
  if (fields.length > 0) kubectl.out(`FIELD: ${fields.at(-1)} <${typeOf(schema)}>\n${values}\n\n`);
  const described = layersOf(schemas, schema).flatMap(({ description }) => description ?? []);
  kubectl.out(`DESCRIPTION:\n${described.length > 0 ? `${wrapped(described.join('\n'))}    \n` : '    <empty>\n'}`);
  const list = fieldsOf(kubectl, schemas, schema, []);
  kubectl.out(`${externalDocsOf(kubectl, schema, '')}${list && `FIELDS:\n${list}`}\n`);
  return 0;
}

/** A schema, and what it refers to or holds, down to the one that has fields. */
function layersOf(schemas: Schemas, schema: Schema): readonly Schema[] {
  const named = schemas[schema.$ref?.split('/').at(-1) ?? ''];
  const inner = named ?? schema.allOf?.[0] ?? schema.items ?? schema.additionalProperties;
  return inner && !schema.properties ? [schema, ...layersOf(schemas, inner)] : [schema];
}

function typeOf({ items, additionalProperties, allOf, $ref, type }: Schema): string {
  if (items) return `[]${typeOf(items)}`;
  if (additionalProperties) return `map[string]${typeOf(additionalProperties)}`;
  if (allOf?.[0] && !type) return typeOf(allOf[0]);
  // kubectl names a type that it is referred to only if that is no plain one.
  if (/\.(Micro)?Time$/.test($ref ?? '')) return 'string';
  return $ref?.split('.').at(-1) ?? (type === undefined || type === 'object' ? 'Object' : type);
}

function fieldsOf(kubectl: Kubectl, schemas: Schemas, schema: Schema, above: readonly Schema[]): string {
  const struct = layersOf(schemas, schema).at(-1) as Schema;
  if (above.includes(struct) || above.length >= (kubectl.flags.number('max-depth') || Infinity)) return '';
  const indent = '  '.repeat(above.length + 1);
  const fields = Object.entries(struct.properties ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));
  const texts = fields.map(([name, field]) => {
    const head = `${indent}${name}\t<${typeOf(field)}>${struct.required?.includes(name) ? ' -required-' : ''}\n`;
    const shown = field.enum?.slice(0, 5).map((value, i) => (i === 4 ? '....' : value || '""'));
    const rest = kubectl.flags.isOn('recursive')
      ? fieldsOf(kubectl, schemas, field, [...above, struct])
      : `${wrapped(field.description ?? '<no description>')}${externalDocsOf(kubectl, field, '    ')}\n`;
    return head + (shown ? `${indent}enum: ${shown.join(', ')}\n` : '') + rest;
  });
  return texts.join('');
}

function externalDocsOf(kubectl: Kubectl, { externalDocs }: Schema, indent: string): string {
  if (externalDocs === undefined || !kubectl.has('KubectlExplainExternalDocs')) return '';
  const { description = '', url } = externalDocs;
  const lines = wrapped(description) + (url ? `    URL: ${url}\n` : '');
  return `\n${indent}EXTERNAL DOCS:\n${indent ? lines.replace(/^ /gm, '   ') : lines}`;
}

const wrapped = (text: string): string =>
  (text.match(/\S.{0,75}(?=\s|$)|\S+/g) ?? []).map((line) => `    ${line.trimEnd()}\n`).join('');
