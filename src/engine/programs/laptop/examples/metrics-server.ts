/** Where every guide has its install file from; that server does not let web pages read. */
export const METRICS_SERVER_RELEASE =
  /^https:\/\/github\.com\/kubernetes-sigs\/metrics-server\/releases\/.*\/components\.yaml$/;

const name = 'metrics-server';
const place = { name, namespace: 'kube-system' };
const labels = { 'k8s-app': name };
const metadata = { ...place, labels };
const RBAC = 'rbac.authorization.k8s.io';
const role = { name: `system:${name}` };
const container = {
  name,
  image: 'registry.k8s.io/metrics-server/metrics-server:v0.8.0',
  args: [
    '--cert-dir=/tmp',
    '--secure-port=10250',
    '--metric-resolution=15s',
    '--kubelet-preferred-address-types=InternalIP',
  ],
  ports: [{ name: 'https', containerPort: 10250 }],
  readinessProbe: { httpGet: { path: '/readyz', port: 'https', scheme: 'HTTPS' }, initialDelaySeconds: 20 },
  resources: { requests: { cpu: '100m', memory: '200Mi' } },
};

/** What matters of that file. As in a real kind cluster, its pod gets ready only when `--kubelet-insecure-tls` is added. */
export function metricsServerRelease(moreArgs: readonly string[] = []): object[] {
  const containers = [{ ...container, args: [...moreArgs, ...container.args] }];
  const template = {
    metadata: { labels },
    spec: { serviceAccountName: name, priorityClassName: 'system-cluster-critical', containers },
  };
  const rules = [
    { apiGroups: [''], resources: ['nodes/metrics'], verbs: ['get'] },
    { apiGroups: [''], resources: ['pods', 'nodes'], verbs: ['get', 'list', 'watch'] },
  ];
  return [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: role, rules },
    {
      apiVersion: `${RBAC}/v1`,
      kind: 'ClusterRoleBinding',
      metadata: role,
      roleRef: { apiGroup: RBAC, kind: 'ClusterRole', ...role },
      subjects: [{ kind: 'ServiceAccount', ...place }],
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ name: 'https', port: 443, targetPort: 'https' }] },
    },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { selector: { matchLabels: labels }, template } },
    {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: 'v1beta1.metrics.k8s.io' },
      spec: {
        group: 'metrics.k8s.io',
        version: 'v1beta1',
        service: place,
        insecureSkipTLSVerify: true,
        groupPriorityMinimum: 100,
        versionPriority: 100,
      },
    },
  ];
}
