import type { Example } from '../../../kit/scene.ts';
import { apply, clientPod, service, UNTIL_READY, workload } from '../../../kit/sheet/examples.ts';
import { TEXT } from './text.ts';

/** The pods are drawn outside the caller's node, so they run elsewhere. */
const ELSEWHERE = {
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { labelSelector: { matchLabels: { app: 'client' } }, topologyKey: 'kubernetes.io/hostname' },
      ],
    },
  },
};

const example = (name: keyof typeof TEXT.examples, replicas: number, keepAlive = false): Example => ({
  name,
  title: TEXT.examples[name],
  steps: [
    apply(clientPod(), workload('shop', { replicas, pod: ELSEWHERE }), service('shop')),
    UNTIL_READY,
    { act: 'ask', users: { from: 'Pod/default/client', to: 'Service/default/shop', perSecond: 4, keepAlive } },
    { waitMs: 15_000 },
  ],
});

export const EXAMPLES: readonly Example[] = [
  example('iptables', 3),
  example('kept', 3, true),
  example('empty', 0),
  { ...example('nftables', 3), cluster: { proxyConfig: { mode: 'nftables' } } },
];
