import { phrase } from '../../../words/spoken.ts';

/** Why a part is missing, and what it would do. */
export const GHOSTS: Readonly<Record<string, { readonly why: string; readonly would: readonly string[] }>> = {
  'cloud-controller-manager': {
    why: phrase(
      'kind makes its nodes out of containers on one machine. There is no cloud behind them, so there is nothing for this process to talk to, and kind does not start it.',
    ),
    would: [
      phrase(
        'Node controller: fills in addresses and zone of a new node, and removes its taint node.cloudprovider.kubernetes.io/uninitialized.',
      ),
      phrase(
        'Node lifecycle: when a node is not Ready, asks the cloud whether its machine still exists, and deletes the Node if it does not.',
      ),
      phrase(
        'Service controller: makes a load balancer for each Service of type LoadBalancer. Here such a Service keeps waiting: EXTERNAL-IP <pending>.',
      ),
      phrase('Route controller: tells the cloud’s network where each node’s pod range is.'),
    ],
  },
};
