import english from '../../languages/en/cloud.json';
import type { BalancerView, CloudView } from '../../model/cluster.ts';
import { catalogue } from '../../words/catalogue.ts';

const MESSAGES = catalogue('cloud', english);

/** Three wordings, from long to short. */
function balancerIs(balancer: BalancerView): readonly string[] {
  const name = balancer.service.split('/')[1] ?? '';
  const state = balancer.phase === 'active' ? MESSAGES.healthyNodes(balancer) : MESSAGES.phases[balancer.phase];
  return [`${MESSAGES.forService(name)} · ${state}`, `${name} · ${state}`, state];
}

export const TEXT = {
  ...MESSAGES,
  routesAndDisks: (counts: CloudView['counts']) => Object.values(MESSAGES.routesAndDisks).map((say) => say(counts)),
  balancerIs,
  spoken: ({ api, counts, balancers }: CloudView) =>
    [
      MESSAGES.summary({ ...counts, api: MESSAGES.api[api], balancers: balancers.length }),
      ...balancers
        .slice(0, 3)
        .map((one) => `${one.phase === 'creating' ? MESSAGES.withoutAddress : one.address} ${balancerIs(one)[0]}`),
    ].join(', '),
};
