/** metrics-server, which measures what pods use, as the examples install it. */
const NAME = 'metrics-server';
const metadata = { name: NAME, namespace: 'kube-system' };
const labels = { 'k8s-app': NAME };
const RBAC = 'rbac.authorization.k8s.io';

const CONTAINER = {
  ...{ name: NAME, image: 'registry.k8s.io/metrics-server/metrics-server:v0.8.0' },
  // The kubelets of kind sign their own certificates.
  args: ['--cert-dir=/tmp', '--secure-port=10250', '--metric-resolution=15s', '--kubelet-insecure-tls'],
  ports: [{ name: 'https', containerPort: 10250 }],
};

export const METRICS_SERVER: readonly object[] = [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
  {
    ...{ apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name: NAME } },
    rules: [{ apiGroups: [''], resources: ['pods', 'nodes', 'nodes/metrics'], verbs: ['get', 'list', 'watch'] }],
  },
  {
    ...{ apiVersion: `${RBAC}/v1`, kind: 'ClusterRoleBinding', metadata: { name: NAME } },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: NAME },
    subjects: [{ kind: 'ServiceAccount', ...metadata }],
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata,
    spec: { selector: labels, ports: [{ port: 443, targetPort: 'https' }] },
  },
  {
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata },
    spec: {
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { serviceAccountName: NAME, containers: [CONTAINER] } },
    },
  },
  {
    ...{ apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', metadata: { name: 'v1beta1.metrics.k8s.io' } },
    spec: {
      ...{ group: 'metrics.k8s.io', version: 'v1beta1', service: metadata, insecureSkipTLSVerify: true },
      ...{ groupPriorityMinimum: 100, versionPriority: 100 },
    },
  },
];
