import type { KubernetesObject } from '../../../model/api/object.ts';
import { gitVersionOf } from '../../../model/versions/releases.ts';
import { KUBEADM_COREFILE } from '../network/corefile.ts';
import { coreDNSImage, KINDNET_IMAGE } from './manifests.ts';
import { PROXY_DIRECTORY, type ProxySetup, proxyCommand, proxyFiles } from './proxy-files.ts';

/** Accounts of the node agents and of CoreDNS, and what they may do. Created also where no addon pods are. */
export function accounts(): KubernetesObject[] {
  const objects: object[] = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: system('kube-proxy') },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: system('coredns') },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: system('kindnet') },
    binding('kubeadm:node-proxier', 'system:node-proxier', 'kube-proxy'),
    clusterRole('system:coredns', [
      rule(['endpoints', 'services', 'pods', 'namespaces'], ['list', 'watch']),
      rule(['endpointslices'], ['list', 'watch'], 'discovery.k8s.io'),
    ]),
    binding('system:coredns', 'system:coredns', 'coredns'),
    clusterRole('kindnet', [
      rule(['nodes'], ['list', 'watch', 'patch']),
      rule(['pods', 'namespaces'], ['list', 'watch']),
      rule(['networkpolicies'], ['list', 'watch'], 'networking.k8s.io'),
    ]),
    binding('kindnet', 'kindnet', 'kindnet'),
  ];
  return objects as KubernetesObject[];
}

/** What a cloud's installer adds: the rights of the cloud controller manager, and of its controllers that look after nodes. */
export function cloudAccounts(): KubernetesObject[] {
  const manager = 'system:cloud-controller-manager';
  const ofNodes = 'system:cloud-node-controllers';
  const events = rule(['events'], ['create', 'patch', 'update']);
  const objects: object[] = [
    clusterRole(manager, [
      events,
      rule(['nodes', 'services', 'persistentvolumeclaims', 'persistentvolumes'], ['list', 'watch']),
      rule(['storageclasses', 'volumeattachments'], ['list', 'watch'], 'storage.k8s.io'),
      rule(['leases'], ['create', 'get', 'update'], 'coordination.k8s.io'),
    ]),
    { ...binding(manager, manager, ''), subjects: [{ apiGroup: RBAC, kind: 'User', name: manager }] },
    clusterRole(ofNodes, [events, rule(['nodes'], ['delete', 'get', 'patch']), rule(['nodes/status'], ['patch'])]),
    ...['cloud-node-controller', 'cloud-node-lifecycle-controller', 'route-controller'].map((account) =>
      binding(`system:${account}`, ofNodes, account),
    ),
  ];
  return objects as KubernetesObject[];
}

const system = (name: string) => ({ name, namespace: 'kube-system' });

/**
 * What kubeadm and kind apply once the API server answers: kube-proxy, CoreDNS and kindnet.
 * Source: cmd/kubeadm/app/phases/addons/{dns,proxy}/manifests.go; kind's pkg/build/nodeimage/const_cni.go
 */
export function addons(podSubnet: string, dnsIP: string, proxy: ProxySetup, version?: string): KubernetesObject[] {
  const objects: object[] = [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { ...system('kube-proxy'), labels: { app: 'kube-proxy' } },
      data: proxyFiles(podSubnet, proxy),
    },
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: system('coredns'),
      data: {
        Corefile: KUBEADM_COREFILE,
      },
    },
    kubeProxy(system('kube-proxy'), gitVersionOf(version)),
    kindnet(system('kindnet'), podSubnet),
    coreDNS(system('coredns'), gitVersionOf(version)),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: {
        ...system('kube-dns'),
        labels: { 'k8s-app': 'kube-dns', 'kubernetes.io/cluster-service': 'true', 'kubernetes.io/name': 'CoreDNS' },
        annotations: { 'prometheus.io/port': '9153', 'prometheus.io/scrape': 'true' },
      },
      spec: {
        clusterIP: dnsIP,
        ports: [
          { name: 'dns', port: 53, protocol: 'UDP', targetPort: 53 },
          { name: 'dns-tcp', port: 53, protocol: 'TCP', targetPort: 53 },
          { name: 'metrics', port: 9153, protocol: 'TCP', targetPort: 9153 },
        ],
        selector: { 'k8s-app': 'kube-dns' },
      },
    },
  ];
  return objects as KubernetesObject[];
}

const RBAC = 'rbac.authorization.k8s.io';

function rule(resources: string[], verbs: string[], group = ''): object {
  return { apiGroups: [group], resources, verbs };
}

function clusterRole(name: string, rules: readonly object[]): object {
  return { apiVersion: `${RBAC}/v1`, kind: 'ClusterRole', metadata: { name }, rules };
}

/** Gives a role to a service account of kube-system. */
function binding(name: string, role: string, account: string): object {
  return {
    apiVersion: `${RBAC}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name },
    roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: role },
    subjects: [{ kind: 'ServiceAccount', name: account, namespace: 'kube-system' }],
  };
}

/** What a pod needs of its node to run iptables. */
const NETFILTER_VOLUMES = [
  { name: 'xtables-lock', hostPath: { path: '/run/xtables.lock', type: 'FileOrCreate' } },
  { name: 'lib-modules', hostPath: { path: '/lib/modules' } },
];
const NETFILTER_MOUNTS = [
  { name: 'xtables-lock', mountPath: '/run/xtables.lock' },
  { name: 'lib-modules', mountPath: '/lib/modules', readOnly: true },
];

function kubeProxy(metadata: object, version: string): object {
  const labels = { 'k8s-app': 'kube-proxy' };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { ...metadata, labels },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [
            {
              name: 'kube-proxy',
              image: `registry.k8s.io/kube-proxy:${version}`,
              command: proxyCommand('$(NODE_NAME)'),
              env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
              securityContext: { privileged: true },
              volumeMounts: [{ name: 'kube-proxy', mountPath: PROXY_DIRECTORY }, ...NETFILTER_MOUNTS],
            },
          ],
          hostNetwork: true,
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          priorityClassName: 'system-node-critical',
          serviceAccountName: 'kube-proxy',
          tolerations: [{ operator: 'Exists' }],
          volumes: [{ name: 'kube-proxy', configMap: { name: 'kube-proxy' } }, ...NETFILTER_VOLUMES],
        },
      },
      updateStrategy: { type: 'RollingUpdate' },
    },
  };
}

function kindnet(metadata: object, podSubnet: string): object {
  const labels = { app: 'kindnet', 'k8s-app': 'kindnet', tier: 'node' };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { ...metadata, labels },
    spec: {
      selector: { matchLabels: { app: 'kindnet' } },
      template: {
        metadata: { labels },
        spec: {
          containers: [
            {
              name: 'kindnet-cni',
              image: KINDNET_IMAGE,
              env: [
                { name: 'HOST_IP', valueFrom: { fieldRef: { fieldPath: 'status.hostIP' } } },
                { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
                { name: 'POD_SUBNET', value: podSubnet },
              ],
              resources: { requests: { cpu: '100m', memory: '50Mi' }, limits: { cpu: '100m', memory: '50Mi' } },
              securityContext: { privileged: false, capabilities: { add: ['NET_RAW', 'NET_ADMIN'] } },
              volumeMounts: [{ name: 'cni-cfg', mountPath: '/etc/cni/net.d' }, ...NETFILTER_MOUNTS],
            },
          ],
          hostNetwork: true,
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          serviceAccountName: 'kindnet',
          tolerations: [{ operator: 'Exists' }],
          volumes: [{ name: 'cni-cfg', hostPath: { path: '/etc/cni/net.d' } }, ...NETFILTER_VOLUMES],
        },
      },
    },
  };
}

function coreDNS(metadata: object, version: string): object {
  const labels = { 'k8s-app': 'kube-dns' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { ...metadata, labels: { ...labels, 'kubernetes.io/name': 'CoreDNS' } },
    spec: {
      replicas: 2,
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          priorityClassName: 'system-cluster-critical',
          serviceAccountName: 'coredns',
          affinity: {
            podAntiAffinity: {
              preferredDuringSchedulingIgnoredDuringExecution: [
                {
                  weight: 100,
                  podAffinityTerm: {
                    labelSelector: { matchExpressions: [{ key: 'k8s-app', operator: 'In', values: ['kube-dns'] }] },
                    topologyKey: 'kubernetes.io/hostname',
                  },
                },
              ],
            },
          },
          tolerations: [
            { key: 'CriticalAddonsOnly', operator: 'Exists' },
            { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
          ],
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          containers: [
            {
              name: 'coredns',
              image: coreDNSImage(version),
              imagePullPolicy: 'IfNotPresent',
              resources: { limits: { memory: '170Mi' }, requests: { cpu: '100m', memory: '70Mi' } },
              args: ['-conf', '/etc/coredns/Corefile'],
              volumeMounts: [{ name: 'config-volume', mountPath: '/etc/coredns', readOnly: true }],
              ports: [
                { containerPort: 53, name: 'dns', protocol: 'UDP' },
                { containerPort: 53, name: 'dns-tcp', protocol: 'TCP' },
                { containerPort: 9153, name: 'metrics', protocol: 'TCP' },
              ],
              livenessProbe: {
                httpGet: { path: '/health', port: 8080, scheme: 'HTTP' },
                initialDelaySeconds: 60,
                timeoutSeconds: 5,
                successThreshold: 1,
                failureThreshold: 5,
              },
              readinessProbe: { httpGet: { path: '/ready', port: 8181, scheme: 'HTTP' } },
              securityContext: {
                allowPrivilegeEscalation: false,
                capabilities: { add: ['NET_BIND_SERVICE'], drop: ['ALL'] },
                readOnlyRootFilesystem: true,
              },
            },
          ],
          dnsPolicy: 'Default',
          volumes: [
            { name: 'config-volume', configMap: { name: 'coredns', items: [{ key: 'Corefile', path: 'Corefile' }] } },
          ],
        },
      },
    },
  };
}
