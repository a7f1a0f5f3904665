import { calls } from './call.ts';
import { always, type MessageTypes } from './type.ts';

const OUTCOMES = { answered: 'done', refused: 'refused', timeout: 'no-answer' } as const;

/** To a machine's packet filter and routes, and over the network of pods. */
export const NETWORK: MessageTypes = {
  ...calls(['iptablesRestore'], {
    traffic: 'packet-filter',
    label: ({ body }) => ('isNft' in body ? 'nft -f' : 'iptables-restore'),
    carries: always,
  }),
  iptablesRestored: {
    traffic: 'packet-filter',
    label: ({ body }) => (body.error ? { label: 'failed', failed: true } : 'ok'),
  },
  cleanUpRules: { traffic: 'packet-filter', label: () => 'kube-proxy --cleanup' },
  rulesEdited: { traffic: 'packet-filter', label: () => 'rules edited' },
  checkRules: { traffic: 'packet-filter', label: () => 'iptables -S' },
  canaryDeleted: { traffic: 'packet-filter', label: () => 'canary deleted' },
  ...calls(['replaceRoutes'], { traffic: 'packet-filter', label: () => 'ip route replace' }),
  ...calls(['configureProxy'], { traffic: 'packet-filter', carries: always }),
  ...calls(['connect'], { traffic: 'packet-filter' }),
  lateAnswer: { traffic: 'packet-filter', label: () => 'response' },
  connectAnswer: {
    traffic: 'packet-filter',
    means: ({ body }, who, whom) => ({
      say: 'replied',
      who,
      whom,
      outcome: body.lookUp?.records.length === 0 ? 'no-name' : OUTCOMES[body.outcome],
    }),
  },
};
