import { parseVersion } from '../../../model/helm/versions.ts';
import { type Dict, isDict, isNil } from '../go-template/values.ts';
import { wrongType } from './encoding.ts';
import { fail } from './failure.ts';

/** Chart.yaml. Source: pkg/chart/v2/metadata.go of Helm */
export interface Metadata {
  readonly apiVersion: string;
  readonly name: string;
  readonly version: string;
  readonly appVersion?: string;
  readonly description?: string;
  readonly type?: string;
  readonly kubeVersion?: string;
  readonly icon?: string;
  readonly deprecated?: boolean;
  readonly keywords?: readonly string[];
  readonly annotations?: Readonly<Record<string, string>>;
  readonly maintainers?: readonly Dict[];
  readonly dependencies?: readonly Dependency[];
}

export interface Dependency {
  readonly name: string;
  readonly version?: string;
  readonly repository?: string;
  readonly condition?: string;
  readonly tags?: readonly string[];
  readonly alias?: string;
  readonly enabled?: boolean;
  readonly 'import-values'?: readonly unknown[];
}

/** The fields of a Go struct, each with its zero value. A list of structs has the fields of its items. */
type Shape = Readonly<Record<string, string | boolean | readonly Shape[] | object>>;

const DEPENDENCY: Shape = {
  name: '',
  version: '',
  repository: '',
  condition: '',
  tags: [],
  enabled: false,
  'import-values': [],
  alias: '',
};
const METADATA: Shape = {
  name: '',
  home: '',
  sources: [],
  version: '',
  description: '',
  keywords: [],
  maintainers: [{ name: '', email: '', url: '' }],
  icon: '',
  apiVersion: '',
  condition: '',
  tags: '',
  appVersion: '',
  deprecated: false,
  annotations: {},
  kubeVersion: '',
  dependencies: [DEPENDENCY],
  type: '',
};

/** Keeps the known fields that are not empty. A number or a boolean where a string belongs becomes one. */
function decoded(given: unknown, shape: Shape): Dict {
  if (!isDict(given)) wrongType(given, 'value of type struct');
  const fields: Dict = {};
  for (const [name, zero] of Object.entries(shape)) {
    const value = given[name];
    if (isNil(value) || value === '' || value === zero) continue;
    const wrong = (type: string): never => wrongType(value, `struct field Metadata.${name} of type ${type}`);
    if (typeof zero === 'string')
      fields[name] = typeof value === 'object' ? wrong('string') : String(value).replace(/\s/g, ' ');
    else if (typeof zero === 'boolean') fields[name] = value === true || wrong('bool');
    else if (Array.isArray(zero))
      fields[name] = Array.isArray(value)
        ? value.map((item) => (zero[0] ? decoded(item, zero[0]) : isDict(item) ? item : String(item)))
        : wrong('list');
    else
      fields[name] = isDict(value)
        ? Object.fromEntries(Object.entries(value).map(([key, text]) => [key, String(text ?? '')]))
        : wrong('map[string]string');
  }
  return fields;
}

export const readMetadata = (given: unknown): Metadata =>
  ({ name: '', version: '', apiVersion: 'v1', ...decoded(given, METADATA) }) as Metadata;

export function checkMetadata({ name, version, type = 'application', dependencies = [] }: Metadata): void {
  const invalid = (reason: string): never => fail(`validation: ${reason}`);
  if (name === '') invalid('chart.metadata.name is required');
  if (name === '.' || name === '..') invalid(`chart.metadata.name "${name}" is not allowed`);
  if (name.includes('/')) invalid(`chart.metadata.name "${name}" is invalid`);
  if (version === '') invalid('chart.metadata.version is required');
  if (!parseVersion(version)) invalid(`chart.metadata.version "${version}" is invalid`);
  if (type !== 'application' && type !== 'library') invalid('chart.metadata.type must be application or library');
  const names = new Set<string>();
  for (const { name: own, alias = own } of dependencies) {
    if (alias !== own && !/^[\w-]+$/.test(alias)) invalid(`dependency "${own}" has disallowed characters in the alias`);
    if (names.has(alias)) invalid(`more than one dependency with name or alias "${alias}"`);
    names.add(alias);
  }
}

const GO_NAMES: Readonly<Record<string, string>> = {
  apiVersion: 'APIVersion',
  url: 'URL',
  'import-values': 'ImportValues',
};

/** As templates see it in `.Chart`: every field, under its name in Go. */
export function withGoNames(value: object, shape: Shape = METADATA): Dict {
  const entries = Object.entries(shape).map(([name, zero]) => {
    const given = (value as Dict)[name];
    const field = Array.isArray(zero)
      ? ((given ?? []) as object[]).map((item) => (zero[0] ? withGoNames(item, zero[0]) : item))
      : typeof zero === 'object'
        ? { ...(given as Dict) }
        : (given ?? zero);
    return [GO_NAMES[name] ?? name.charAt(0).toUpperCase() + name.slice(1), field];
  });
  return Object.fromEntries(entries);
}
