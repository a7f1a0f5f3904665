/** Installs a controller of one's own, for tests and benchmarks. */
import { OPERATOR_IMAGE } from '../../model/operators.ts';

const ANY = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const RBAC = 'rbac.authorization.k8s.io';

export const EVERYTHING = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }];

export const widgetDefinition = ({ hasStatus = true, status = ANY as object, scope = 'Namespaced' } = {}): object => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope,
    names: { kind: 'Widget', plural: 'widgets' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        ...(hasStatus && { subresources: { status: {} } }),
        schema: { openAPIV3Schema: { type: 'object', properties: { spec: ANY, status } } },
      },
    ],
  },
});

export const widget = (name: string, spec: object = {}): object => ({
  apiVersion: 'example.com/v1',
  kind: 'Widget',
  metadata: { name },
  spec,
});

export const codeMap = (code: string, name = 'widgets'): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name },
  data: { 'controller.js': code },
});

export const role = (rules: readonly object[], name = 'widgets'): object => ({
  apiVersion: `${RBAC}/v1`,
  kind: 'ClusterRole',
  metadata: { name },
  rules,
});

export function operator(
  code: string,
  { name = 'widgets', rules = EVERYTHING as readonly object[], reloads = true } = {},
): object[] {
  const metadata = { name };
  const labels = { app: name };
  const container = {
    name: 'controller',
    image: `${OPERATOR_IMAGE}:1.0`,
    args: reloads ? [`--reload-from=${name}`] : [],
    volumeMounts: [{ name: 'code', mountPath: '/code' }],
  };
  const pod = { serviceAccountName: name, containers: [container], volumes: [{ name: 'code', configMap: { name } }] };
  return [
    codeMap(code, name),
    role(rules, name),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata,
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace: 'default' }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
    },
  ];
}

/** `spec.count` ConfigMaps for each Widget, and their number in its status. */
export const CONFIG_MAPS = `const watches = { parent: 'Widget', children: ['ConfigMap'] };
function sync({ parent, children }) {
  const maps = Array.from({ length: parent.spec.count }, (_, i) => ({
    kind: 'ConfigMap',
    metadata: { name: parent.metadata.name + '-' + i },
    data: parent.spec.data ?? { a: '1' },
  }));
  return { children: maps, status: { made: Object.keys(children.ConfigMap).length } };
}`;
