/** Pieces of the install files that Orrery has of its own. */

const RBAC = 'rbac.authorization.k8s.io';

export const namespace = (name: string): object => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

/** Each list is given as words. */
export const rule = (verbs: string, group: string, resources: string): object => ({
  apiGroups: [group],
  resources: resources.split(' '),
  verbs: verbs.split(' '),
});

export const READ = 'get list watch';
export const EVENTS = rule('create patch', '', 'events');
export const READ_SLICES = rule(READ, 'discovery.k8s.io', 'endpointslices');

/** A service account with a cluster role. */
export function account(name: string, space: string, rules: readonly object[], role = name): object[] {
  const own = { name, namespace: space };
  const metadata = { name: role };
  const roleRef = { apiGroup: RBAC, kind: 'ClusterRole', ...metadata };
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: own },
    { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata, rules },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata,
      roleRef,
      subjects: [{ kind: 'ServiceAccount', ...own }],
    },
  ];
}

export function workload(
  kind: 'Deployment' | 'DaemonSet',
  metadata: object,
  labels: object,
  spec: object,
  more: object = {},
): object {
  const template = { metadata: { labels }, spec };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { ...metadata, labels },
    spec: { selector: { matchLabels: labels }, ...more, template },
  };
}

export const readyAt = (port: number, path: string): object => ({
  readinessProbe: { httpGet: { path, port }, periodSeconds: 5 },
});

export const OPEN = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };

interface Definition {
  readonly group: string;
  readonly kind: string;
  readonly plural: string;
  /** The first is the one that is stored. */
  readonly versions: readonly string[];
  readonly spec: object;
  readonly status?: object;
  readonly isClusterScoped?: boolean;
  readonly names?: object;
  readonly annotations?: object;
  readonly columns?: readonly object[];
}

export function definition({
  group,
  kind,
  plural,
  versions,
  spec,
  status,
  isClusterScoped,
  names,
  annotations,
  columns,
}: Definition): object {
  const strings = { apiVersion: { type: 'string' }, kind: { type: 'string' } };
  const properties = { ...strings, metadata: { type: 'object' }, spec, ...(status && { status }) };
  const common = {
    served: true,
    ...(columns && { additionalPrinterColumns: columns }),
    schema: {
      openAPIV3Schema: {
        type: 'object',
        properties,
        ...(spec !== OPEN && 'required' in spec && { required: ['spec'] }),
      },
    },
    ...(status && { subresources: { status: {} } }),
  };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}`, ...(annotations && { annotations }) },
    spec: {
      group,
      names: { kind, listKind: `${kind}List`, plural, singular: kind.toLowerCase(), ...names },
      scope: isClusterScoped ? 'Cluster' : 'Namespaced',
      versions: versions.map((name, i) => ({ name, storage: i === 0, ...common })),
    },
  };
}

export const column = (name: string, jsonPath: string, type = 'string'): object => ({ name, type, jsonPath });

// Schemas. A property whose name ends in `!` is required.

export function fields(description: string, given: Readonly<Record<string, object>>, more: object = {}): object {
  const required = Object.keys(given).flatMap((name) => (name.endsWith('!') ? name.slice(0, -1) : []));
  const properties = Object.fromEntries(Object.entries(given).map(([name, schema]) => [name.replace('!', ''), schema]));
  return {
    type: 'object',
    ...(description && { description }),
    properties,
    ...(required.length > 0 && { required }),
    ...more,
  };
}

const typed =
  (type: string) =>
  (description = '', more: object = {}): object => ({ type, ...(description && { description }), ...more });

export const text = typed('string');
export const integer = typed('integer');
export const flag = typed('boolean');
export const listOf = (description: string, items: object, more: object = {}): object =>
  typed('array')(description, { items, ...more });
export const STRING_MAP = { type: 'object', additionalProperties: text() };

export const LABEL_SELECTOR = fields('Selects by labels.', {
  matchLabels: STRING_MAP,
  matchExpressions: listOf('', fields('', { 'key!': text(), 'operator!': text(), values: listOf('', text()) })),
});
