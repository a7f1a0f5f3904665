import type { Pod } from '../../../model/api/generated/types.ts';
import { releaseOf } from '../../../model/versions/releases.ts';

export const PKI = '/etc/kubernetes/pki';
export const etcdImage = (version: string): string => `registry.k8s.io/etcd:${releaseOf(version).etcd}-0`;
export const coreDNSImage = (version: string): string =>
  `registry.k8s.io/coredns/coredns:v${releaseOf(version).coreDNS}`;
export const pauseImage = (version: string): string => `registry.k8s.io/pause:${releaseOf(version).pause}`;
export const KINDNET_IMAGE = 'docker.io/kindest/kindnetd:v20250512-df8de77b';

interface StaticPod {
  readonly component: string;
  readonly image: string;
  /** With blanks between them and without their dashes. `~` stands for the directory of certificates. */
  readonly flags: string;
  /** The paths that it mounts from the node, by the name of the volume. */
  readonly volumes: Readonly<Record<string, string>>;
  readonly cpu: string;
  readonly memory?: string;
  readonly port: number;
  readonly live: string;
  readonly ready: string | undefined;
}

/** The etcd group as a control-plane node's manifests name it. */
export interface EtcdFlags {
  readonly members: readonly { readonly name: string; readonly ip: string }[];
  /** A member runs on this node; its API server then talks to that one only. */
  readonly isLocal: boolean;
}

/**
 * The four files (three, if its etcd is elsewhere) in /etc/kubernetes/manifests of a control-plane node.
 * Source: cmd/kubeadm/app/phases/controlplane/manifests.go, phases/etcd/local.go, util/staticpod/utils.go
 */
export function controlPlaneManifests(
  node: string,
  ip: string,
  podSubnet: string,
  serviceSubnet: string,
  { members, isLocal }: EtcdFlags,
  version: string,
): Pod[] {
  const kubernetes = (name: string): string => `registry.k8s.io/${name}:${version}`;
  const url = (address: string, port = 2379): string => `https://${address}:${port}`;
  const kubeconfig = (name: string): string => `/etc/kubernetes/${name}.conf`;
  const client = (name: string): string =>
    `authentication-kubeconfig=${kubeconfig(name)} authorization-kubeconfig=${kubeconfig(name)} bind-address=127.0.0.1
    kubeconfig=${kubeconfig(name)} leader-elect=true`;
  const certificates = { 'ca-certs': '/etc/ssl/certs', 'k8s-certs': PKI };
  const pods: StaticPod[] = [
    {
      component: 'etcd',
      image: etcdImage(version),
      flags: `advertise-client-urls=${url(ip)} cert-file=~/etcd/server.crt client-cert-auth=true data-dir=/var/lib/etcd
        feature-gates=InitialCorruptCheck=true initial-advertise-peer-urls=${url(ip, 2380)}
        initial-cluster=${members.map((member) => `${member.name}=${url(member.ip, 2380)}`).join()}
        key-file=~/etcd/server.key listen-client-urls=${url('127.0.0.1')},${url(ip)}
        listen-metrics-urls=http://127.0.0.1:2381 listen-peer-urls=${url(ip, 2380)} name=${node}
        peer-cert-file=~/etcd/peer.crt peer-client-cert-auth=true peer-key-file=~/etcd/peer.key
        peer-trusted-ca-file=~/etcd/ca.crt snapshot-count=10000 trusted-ca-file=~/etcd/ca.crt
        watch-progress-notify-interval=5s`,
      volumes: { 'etcd-certs': `${PKI}/etcd`, 'etcd-data': '/var/lib/etcd' },
      cpu: '100m',
      memory: '100Mi',
      port: 2381,
      live: '/livez',
      ready: '/readyz',
    },
    {
      component: 'kube-apiserver',
      image: kubernetes('kube-apiserver'),
      flags: `advertise-address=${ip} allow-privileged=true authorization-mode=Node,RBAC client-ca-file=~/ca.crt
        enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true etcd-cafile=~/etcd/ca.crt
        etcd-certfile=~/apiserver-etcd-client.crt etcd-keyfile=~/apiserver-etcd-client.key
        etcd-servers=${isLocal ? url('127.0.0.1') : members.map((member) => url(member.ip)).join()}
        kubelet-client-certificate=~/apiserver-kubelet-client.crt kubelet-client-key=~/apiserver-kubelet-client.key
        kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname proxy-client-cert-file=~/front-proxy-client.crt
        proxy-client-key-file=~/front-proxy-client.key requestheader-allowed-names=front-proxy-client
        requestheader-client-ca-file=~/front-proxy-ca.crt requestheader-extra-headers-prefix=X-Remote-Extra-
        requestheader-group-headers=X-Remote-Group requestheader-username-headers=X-Remote-User secure-port=6443
        service-account-issuer=https://kubernetes.default.svc.cluster.local service-account-key-file=~/sa.pub
        service-account-signing-key-file=~/sa.key service-cluster-ip-range=${serviceSubnet}
        tls-cert-file=~/apiserver.crt tls-private-key-file=~/apiserver.key`,
      volumes: certificates,
      cpu: '250m',
      port: 6443,
      live: '/livez',
      ready: '/readyz',
    },
    {
      component: 'kube-controller-manager',
      image: kubernetes('kube-controller-manager'),
      flags: `${client('controller-manager')} client-ca-file=~/ca.crt cluster-name=kubernetes
        cluster-signing-cert-file=~/ca.crt cluster-signing-key-file=~/ca.key controllers=*,bootstrapsigner,tokencleaner
        requestheader-client-ca-file=~/front-proxy-ca.crt root-ca-file=~/ca.crt service-account-private-key-file=~/sa.key
        use-service-account-credentials=true
        ${podSubnet && `allocate-node-cidrs=true cluster-cidr=${podSubnet} service-cluster-ip-range=${serviceSubnet}`}`,
      volumes: { ...certificates, kubeconfig: kubeconfig('controller-manager') },
      cpu: '200m',
      port: 10257,
      live: '/healthz',
      ready: undefined,
    },
    {
      component: 'kube-scheduler',
      image: kubernetes('kube-scheduler'),
      flags: client('scheduler'),
      volumes: { kubeconfig: kubeconfig('scheduler') },
      cpu: '100m',
      port: 10259,
      live: '/livez',
      ready: '/readyz',
    },
  ];
  return (isLocal ? pods : pods.slice(1)).map(staticPod);
}

/** The file that is added to them in a cloud. */
export function cloudControllerManifest(podSubnet: string, version: string): Pod {
  const component = 'cloud-controller-manager';
  return staticPod({
    component,
    image: `registry.k8s.io/${component}:${version}`,
    flags: `cloud-provider=cloud cluster-cidr=${podSubnet} concurrent-node-syncs=5 configure-cloud-routes=true
      leader-elect=true use-service-account-credentials=true`,
    volumes: {},
    cpu: '100m',
    port: 10258,
    live: '/healthz',
    ready: undefined,
  });
}

function staticPod({ component, image, flags, volumes, cpu, memory, port, live, ready }: StaticPod): Pod {
  const args = flags.trim().replaceAll('~', PKI).split(/\s+/).sort();
  const paths = Object.entries(volumes);
  const scheme: 'HTTP' | 'HTTPS' = component === 'etcd' ? 'HTTP' : 'HTTPS';
  const httpGet = (path: string) => ({ host: '127.0.0.1', path, port: 'probe-port', scheme });
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: component, namespace: 'kube-system', labels: { component, tier: 'control-plane' } },
    spec: {
      containers: [
        {
          name: component,
          image,
          command: [component, ...args.map((flag) => `--${flag}`)],
          ports: [{ containerPort: port, name: 'probe-port', protocol: 'TCP' }],
          volumeMounts: paths.map(([name, mountPath]) => ({
            mountPath,
            name,
            ...(component !== 'etcd' && { readOnly: true }),
          })),
          imagePullPolicy: 'IfNotPresent',
          resources: { requests: { cpu, ...(memory !== undefined && { memory }) } },
          livenessProbe: {
            httpGet: httpGet(live),
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
            failureThreshold: 8,
          },
          ...(ready !== undefined && {
            readinessProbe: { httpGet: httpGet(ready), periodSeconds: 1, timeoutSeconds: 15, failureThreshold: 3 },
          }),
          startupProbe: {
            // etcd has started when it can serve all that Kubernetes asks of it.
            httpGet: httpGet(component === 'etcd' ? '/readyz' : live),
            initialDelaySeconds: 10,
            periodSeconds: 10,
            timeoutSeconds: 15,
            failureThreshold: 24,
          },
        },
      ],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      restartPolicy: 'Always',
      volumes: paths.map(([name, path]) => ({
        hostPath: { path, type: path.endsWith('.conf') ? 'FileOrCreate' : 'DirectoryOrCreate' },
        name,
      })),
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
    },
  };
}
