import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Pod, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { createCluster } from '../../index.ts';
import { restoreRules, type ServiceRules } from '../../os/network/packet-filter.ts';
import { whoAnswers } from '../../testing/who-answers.ts';
import { iptablesSave } from './iptables-save.ts';
import { nftList } from './nftables-table.ts';
import { DEFAULT_RULE_CONFIG, type RuleConfig } from './rules.ts';
import { serviceKeyOf } from './state.ts';

const read = (file: string): string =>
  readFileSync(new URL(`../../testdata/golden/proxy/${file}`, import.meta.url), 'utf8');
const rowsOf = <Row>(file: string): Row[] =>
  read(file)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
const objects: KubernetesObject[] = JSON.parse(read('services.state.json'));
const ofKind = <T>(wanted: string): T[] => objects.filter(({ kind }) => kind === wanted) as T[];
const machines = [1, 2].map((n) => ({ name: `node-${n}`, role: 'worker', internalIP: `192.168.50.1${n}` }) as const);

/** The record has the objects of one namespace; the rules have the API server's Service too. */
const KUBERNETES = {
  service: {
    metadata: { namespace: 'default', name: 'kubernetes' },
    spec: { clusterIP: '10.96.0.1', ports: [{ name: 'https', port: 443 }] },
  },
  slices: [
    { addressType: 'IPv4', ports: [{ name: 'https', port: 6443 }], endpoints: [{ addresses: ['192.168.50.1'] }] },
  ],
} as unknown as ServiceRules;

describe.each(machines)('the rules of a real $name', ({ name, internalIP: ip }) => {
  const set = ofKind<Service>('Service').map((service): [string, ServiceRules] => {
    const key = `services/${service.metadata.name}`;
    return [
      key,
      { service, slices: ofKind<EndpointSlice>('EndpointSlice').filter((slice) => serviceKeyOf(slice) === key) },
    ];
  });
  const filterWith = (config: RuleConfig): ReturnType<typeof restoreRules> =>
    restoreRules(null, {
      full: { config, node: { name, ip, zone: '' } },
      large: false,
      set: [...set, ['default/kubernetes', KUBERNETES]],
      remove: [],
    });

  // kube-proxy writes Services in the order of a Go map.
  it('in iptables mode', () => {
    const rulesIn = (text: string): string[] =>
      text
        .split('\n')
        .filter((line) => /^-A.* KUBE-/.test(line))
        .sort();
    // The model's kernel has no nfacct, with which kube-proxy counts two kinds of packets for its metrics.
    const real = read(`services.iptables.${name}.txt`).replace(
      /^.*localhost_nps_accepted_pkts.*$| -m nfacct --nfacct-name +\S+/gm,
      '',
    );
    expect(rulesIn(iptablesSave(filterWith(DEFAULT_RULE_CONFIG), 0))).toEqual(rulesIn(real));
  });

  it('in nftables mode', () => {
    const blocksIn = (text: string): string[] =>
      text
        .replace(/elements = \{ ([^}]*) \}/g, (_, all: string) => all.split(/,\s+/).sort().join())
        .replace(/\n\}\n$/, '')
        .split('\n\n')
        .sort();
    const filter = filterWith({ ...DEFAULT_RULE_CONFIG, mode: 'nftables', serviceCIDR: '10.96.0.0/16' });
    expect(blocksIn(nftList(filter))).toEqual(blocksIn(read(`services.nftables.${name}.txt`)));
  });
});

interface Connections {
  readonly mode: string;
  readonly from: string;
  readonly to: string;
  readonly answers: Readonly<Record<string, number>>;
}

/** Who answered and whom it saw, with names for the addresses of pods and their gateways, which differ from run to run. */
function named(answers: Connections['answers'], pods: readonly Pod[]): string[] {
  const nameOf = (ip: string): string | undefined =>
    pods.find(({ status }) => status?.podIP === ip)?.metadata.name ??
    pods.find(({ status }) => status?.podIP?.replace(/\d+$/, '1') === ip)?.spec?.nodeName;
  return Object.keys(answers)
    .map((answer) => answer.replace(/^wget.*refused$/, 'refused').replace(/[\d.]+$/, (ip) => nameOf(ip) ?? ip))
    .sort();
}

describe.each(['iptables', 'nftables'])('real connections in %s mode', (mode) => {
  const cluster = createCluster({ machines, addons: false, proxyConfig: { mode } });
  cluster.apply(read('services.yaml'));
  cluster.advance(30_000);

  it.each(rowsOf<Connections>('services.connections.jsonl').filter((row) => row.mode === mode))(
    '$from to $to',
    ({ from, to, answers }) => {
      const real = named(answers, ofKind<Pod>('Pod'));
      const here = named(whoAnswers(cluster, from, to, real[0] === 'refused' ? 3 : 40), cluster.list('Pod') as Pod[]);
      // With session affinity each has drawn its one pod by itself.
      if (to === '10.96.1.2') expect([here.length, real.length]).toEqual([1, 1]);
      else expect(here).toEqual(real);
    },
  );

  it('are counted by the rules that they match', () => {
    const sent = (): number[] => {
      const counts = cluster.ruleCounts('node-2');
      const [way] = cluster.rules('node-2')?.ports.find(({ name }) => name === 'default/plain')?.ways ?? [];
      return way?.endpoints.map(({ line }) => counts[line] ?? 0) ?? [];
    };
    const before = sent();
    const heard = whoAnswers(cluster, 'client-2', '10.96.1.1', 40);
    expect(
      sent()
        .map((count, i) => count - (before[i] ?? 0))
        .sort(),
    ).toEqual(Object.values(heard).sort());
  });
});

it('a plain rolling update drops a few requests of a script, as a real one did', () => {
  const heard = rowsOf<Pick<Connections, 'answers'>>('rollout-traffic.requests.jsonl').flatMap(({ answers }) =>
    Object.entries(answers),
  );
  const real = heard.reduce((sum, [answer, count]) => sum + (answer.startsWith('wget') ? count : 0), 0);
  const cluster = createCluster({ machines, addons: false });
  cluster.apply(read('rollout-traffic.yaml'));
  cluster.advance(15_000);
  const dropped = (): number => cluster.usersTotal().lost + cluster.usersTotal().refused;
  const before = dropped();
  cluster.run('kubectl set image deployment/web web=nginx:1.28');
  cluster.advance(27_000);
  expect(dropped() - before).toBeGreaterThan(0);
  expect(dropped() - before).toBeLessThanOrEqual(2 * real);
});
