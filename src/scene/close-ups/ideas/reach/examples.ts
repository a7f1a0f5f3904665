import type { Example } from '../../../kit/scene.ts';
import { apply, service, UNTIL_READY } from '../../../kit/sheet/examples.ts';
import { inNamespace, policy, TO_DNS } from './acts.ts';
import { TEXT } from './text.ts';

/** Pods without a workload keep their names, so that they can be named as senders. */
const pod = (name: string, namespace = 'default'): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace, labels: { app: name } },
  spec: { containers: [{ name, image: 'orrery/stock:1.0' }] },
});

const app = (name: string): object => ({ matchLabels: { app: name } });
const intoDb = (...from: readonly object[]): object =>
  policy('protect-db', { podSelector: app('db'), ingress: [{ from }] });
const outOf = (name: string, ...egress: readonly object[]): object =>
  policy(`${name}-egress`, { podSelector: app(name), policyTypes: ['Egress'], egress });

function example(
  name: keyof typeof TEXT.examples,
  callers: readonly string[],
  ...policies: readonly object[]
): Example {
  const pods = callers.map((one) => pod(...(one.split('.') as [string, string?])));
  const calls = callers.map((one) => {
    const [caller, namespace = 'default'] = one.split('.');
    return {
      act: 'ask',
      users: { name: one, from: `Pod/${namespace}/${caller}`, to: 'http://db.default', perSecond: 1.5 },
    } as const;
  });
  const namespaces = callers.some((one) => one.endsWith('.ops'))
    ? [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'ops' } }]
    : [];
  return {
    name,
    title: TEXT.examples[name],
    subject: 'Pod/default/db',
    steps: [
      apply(...namespaces),
      { waitMs: 1_000 },
      apply(...pods, pod('db'), service('db'), ...policies),
      UNTIL_READY,
      ...calls,
      { waitMs: 6_000 },
    ].slice(namespaces.length > 0 ? 0 : 2),
  };
}

const TIERS = ['stock', 'shop', 'client'];
const MONITORS = ['monitor.ops', 'backup.ops', 'monitor'];
const MONITOR = { podSelector: app('monitor') };
const OPS = { namespaceSelector: inNamespace('ops') };
const TO_DB = { to: [{ podSelector: app('db') }] };

export const EXAMPLES: readonly Example[] = [
  example('open', TIERS),
  example('wall', TIERS, intoDb({ podSelector: app('stock') })),
  example('deny', TIERS, policy('default-deny', { podSelector: {}, policyTypes: ['Ingress'] })),
  example('egress', TIERS, outOf('stock', TO_DB, TO_DNS), outOf('shop', TO_DB), outOf('client', TO_DNS)),
  example('and', MONITORS, intoDb({ ...MONITOR, ...OPS })),
  example('or', MONITORS, intoDb(MONITOR, OPS)),
];
