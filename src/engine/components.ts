import { definition as apiserver } from './components/apiserver/index.ts';
import { definition as cni } from './components/cni/index.ts';
import { definition as controllerManager } from './components/controllers/index.ts';
import { definition as localPath } from './components/controllers/local-path/index.ts';
import { definition as storageProvisioner } from './components/controllers/storage-provisioner/index.ts';
import { definition as coredns } from './components/coredns/index.ts';
import { definition as etcd } from './components/etcd/index.ts';
import { definition as etcdctl } from './components/etcdctl/index.ts';
import { definition as kindnet } from './components/kindnet/index.ts';
import { definition as kubeProxy } from './components/kube-proxy/index.ts';
import { definition as kubeadm } from './components/kubeadm/index.ts';
import { definition as kubelet } from './components/kubelet/index.ts';
import { definition as loadBalancer } from './components/load-balancer/index.ts';
import { definition as machine } from './components/machine/index.ts';
import { definition as containerd } from './components/runtime/index.ts';
import { definition as scheduler } from './components/scheduler/index.ts';
import { part } from './kernel/parts.ts';
import type { Definitions } from './kernel/types.ts';
import type { InstanceChange } from './os/node/administration.ts';
import type { Site } from './packets/site.ts';
import { definition as kubectl } from './programs/api-client/index.ts';
import { definition as outsideProgram } from './programs/api-client/outside-program.ts';

const all = [
  apiserver,
  cni,
  containerd,
  controllerManager,
  coredns,
  etcd,
  etcdctl,
  kindnet,
  kubeadm,
  kubeProxy,
  kubectl,
  kubelet,
  loadBalancer,
  localPath,
  storageProvisioner,
  machine,
  outsideProgram,
  scheduler,
];

/** Every component that the kernel can run: the one place where it learns of them. */
export const definitions = Object.fromEntries(
  all.map((definition) => [definition.component, definition]),
) as unknown as Definitions;

/** The components that few clusters run, by the part that has them. */
const IN_PARTS = {
  routing: 'gateway-controller envoy-gateway nginx-gateway ingress-nginx metallb-controller metallb-speaker',
  'optional-components': 'cloud cloud-controller-manager cluster-autoscaler metrics-server',
  operators: 'operator',
  'docker-run': 'dockerd',
} as const;

for (const [where, names] of Object.entries(IN_PARTS))
  for (const name of names.split(' '))
    Object.defineProperty(definitions, name, {
      get: () => part(where as keyof typeof IN_PARTS).definitions.find(({ component }) => component === name),
    });

interface OptionalComponents {
  readonly definitions: readonly { readonly component: string }[];
  followCloud(site: Site, change: InstanceChange): void;
}

declare module './kernel/parts.ts' {
  interface Parts {
    'optional-components': OptionalComponents;
  }
}
