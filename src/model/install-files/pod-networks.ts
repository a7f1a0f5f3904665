/** What matters of the install files of pod networks, with their names and labels. kindnet does the work of each. */
import { account, namespace, READ, rule, workload } from './builders.ts';

const RULES = [rule(READ, '', 'nodes pods namespaces')];

function onEveryNode(name: string, space: string, labels: object, user: string, container: object): object[] {
  const pod = {
    serviceAccountName: user,
    hostNetwork: true,
    priorityClassName: 'system-node-critical',
    tolerations: [{ operator: 'Exists' }],
    containers: [{ ...container, securityContext: { privileged: true } }],
  };
  return [...account(user, space, RULES), workload('DaemonSet', { name, namespace: space }, labels, pod)];
}

export const flannel = (): object[] => [
  namespace('kube-flannel'),
  ...onEveryNode('kube-flannel-ds', 'kube-flannel', { app: 'flannel', tier: 'node' }, 'flannel', {
    name: 'kube-flannel',
    image: 'ghcr.io/flannel-io/flannel:v0.28.9',
  }),
];

export const calico = (): object[] =>
  onEveryNode('calico-node', 'kube-system', { 'k8s-app': 'calico-node' }, 'calico-node', {
    name: 'calico-node',
    image: 'docker.io/calico/node:v3.25.0',
  });

export const weaveNet = (): object[] =>
  onEveryNode('weave-net', 'kube-system', { name: 'weave-net' }, 'weave-net', {
    name: 'weave',
    image: 'docker.io/weaveworks/weave-kube:2.8.1',
  });
