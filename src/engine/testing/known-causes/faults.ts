/** Things that break in a running cluster. Each hits one tier, and says which words would name it. */
import type { Pod } from '../../../model/api/generated/types.ts';
import type { SimulatedCluster } from '../../index.ts';
import type { Dice, Tier } from './random-app.ts';

export interface Breaking {
  readonly cluster: SimulatedCluster;
  readonly tier: Tier;
  /** One of the tier's pods, and its node. */
  readonly pod: Pod;
  readonly node: string;
  readonly dice: Dice;
  /** Runs kubectl in the app's namespace. */
  kubectl(line: string): void;
}

/** What the finding's sentence has to contain; undefined if it cannot happen to that tier. */
export type Break = (breaking: Breaking) => readonly string[] | undefined;

const CONTROL_PLANE = 'kind-control-plane';

const deletePod = ({ kubectl, pod }: Breaking): void => kubectl(`delete pod ${pod.metadata.name} --wait=false`);

const workersIn = (cluster: SimulatedCluster): string =>
  cluster
    .list('Node')
    .flatMap(({ metadata: { name } }) => (name === CONTROL_PLANE ? [] : name))
    .join(' ');

export const BREAKS: Readonly<Record<string, Break>> = {
  'a node without power'({ cluster, node }) {
    cluster.inject({ kind: 'node-power-off', target: node });
    return [`${node} has no power`];
  },
  'a stopped kubelet'({ cluster, node, dice }) {
    if (dice.oneIn(2)) cluster.inject({ kind: 'kubelet-stop', target: node });
    else cluster.run(`docker exec ${node} systemctl stop kubelet`);
    return ['kubelet', node, 'stopped'];
  },
  'a stopped containerd'({ cluster, node }) {
    cluster.inject({ kind: 'runtime-stop', target: node });
    return ['containerd', node, 'stopped'];
  },
  'a node that is cut off'({ cluster, node, dice }) {
    cluster.inject({ kind: 'partition', target: [node], ...(dice.oneIn(2) && { to: [CONTROL_PLANE] }) });
    return [node, 'cut off'];
  },
  'old rules'(breaking) {
    const { cluster, node } = breaking;
    cluster.inject({ kind: 'kube-proxy-stop', target: node });
    deletePod(breaking);
    return ['kube-proxy', node];
  },
  'a component of the control plane that stays down'(breaking) {
    const target = breaking.dice.pick(['kube-scheduler', 'kube-controller-manager', 'kube-apiserver', 'etcd']);
    breaking.cluster.inject({ kind: 'component-crash', target, stay: true });
    if (/scheduler|manager/.test(target)) deletePod(breaking);
    return [`${target} is not running`];
  },
  'a registry that is down'({ cluster, tier, kubectl }) {
    cluster.inject({ kind: 'image-pull-error' });
    const patch = { spec: { template: { spec: { containers: [{ name: 'main', imagePullPolicy: 'Always' }] } } } };
    kubectl(`patch ${tier.kind} ${tier.name} -p '${JSON.stringify(patch)}'`);
    return ['registry does not answer'];
  },
  'a failing probe'({ cluster, tier, pod: { metadata } }) {
    if (!tier.hasProbe) return undefined;
    cluster.inject({ kind: 'probe-fail', target: `${metadata.namespace}/${metadata.name}` });
    return [metadata.name, 'robes'];
  },
  'CoreDNS without replicas'({ cluster }) {
    cluster.run('kubectl scale deployment coredns -n kube-system --replicas=0');
    return ['coredns', 'zero'];
  },
  'cordoned nodes'(breaking) {
    breaking.kubectl(`cordon ${workersIn(breaking.cluster)}`);
    deletePod(breaking);
    return ['kind-worker', 'cordoned'];
  },
  'tainted nodes'(breaking) {
    breaking.kubectl(`taint node ${workersIn(breaking.cluster)} team=ml:NoSchedule`);
    deletePod(breaking);
    return ['kind-worker', 'team=ml'];
  },
  'a quota that is used up'(breaking) {
    breaking.kubectl('create quota tight --hard=pods=1');
    deletePod(breaking);
    return ['ResourceQuota tight', 'pods'];
  },
  'a deleted Service'({ kubectl, tier }) {
    kubectl(`delete service ${tier.name}`);
    return [tier.name, 'does not exist'];
  },
  'a deleted ConfigMap'(breaking) {
    breaking.kubectl(`delete configmap ${breaking.tier.name}-settings`);
    deletePod(breaking);
    return [`ConfigMap ${breaking.tier.name}-settings`];
  },
};
