import { definition as apiserver } from './components/apiserver/index.ts';
import { definition as cloud } from './components/cloud/index.ts';
import { definition as cni } from './components/cni/index.ts';
import { definition as cloudControllerManager } from './components/controllers/cloud/index.ts';
import { definition as controllerManager } from './components/controllers/index.ts';
import { definition as localPath } from './components/controllers/local-path/index.ts';
import { definition as coredns } from './components/coredns/index.ts';
import { definition as etcd } from './components/etcd/index.ts';
import { definition as etcdctl } from './components/etcdctl/index.ts';
import { definition as kindnet } from './components/kindnet/index.ts';
import { definition as kubeProxy } from './components/kube-proxy/index.ts';
import { definition as kubeadm } from './components/kubeadm/index.ts';
import { definition as kubelet } from './components/kubelet/index.ts';
import { definition as loadBalancer } from './components/load-balancer/index.ts';
import { definition as machine } from './components/machine/index.ts';
import { definition as metricsServer } from './components/metrics-server/index.ts';
import { definition as containerd } from './components/runtime/index.ts';
import { definition as scheduler } from './components/scheduler/index.ts';
import { part } from './kernel/parts.ts';
import type { Definitions } from './kernel/types.ts';
import { definition as kubectl } from './programs/api-client/index.ts';

const all = [
  apiserver,
  cloud,
  cloudControllerManager,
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
  machine,
  metricsServer,
  scheduler,
];

/** Every component that the kernel can run: the one place where it learns of them. */
export const definitions = Object.fromEntries(
  all.map((definition) => [definition.component, definition]),
) as unknown as Definitions;

const ROUTING = 'gateway-controller envoy-gateway nginx-gateway ingress-nginx metallb-controller metallb-speaker';
for (const name of ROUTING.split(' '))
  Object.defineProperty(definitions, name, {
    get: () => part('routing').definitions.find(({ component }) => component === name),
  });
