import type { EndpointSlice, Service } from '../../model/api/generated/types.ts';
import { createKubeProxy } from '../components/kube-proxy/state.ts';
import { step } from '../components/kube-proxy/step.ts';
import type { IptablesRestore } from '../components/machine/messages.ts';
import { createCluster } from '../index.ts';
import type { Body, Env, Message } from '../kernel/types.ts';
import { type PacketFilter, restoreRules } from '../os/network/packet-filter.ts';
import { type FilterHost, Passage } from '../packets/filter.ts';

/** Starts a stopwatch; what it gives back says the CPU seconds since. */
type Watch = () => () => number;

const SERVICES = 1_000;
const ENDPOINTS = 10;
const ENV: Env = {
  now: 1,
  wallNow: 1,
  self: 'kube-proxy@n',
  host: 'n',
  messageId: 1,
  periodic: false,
  random: () => 0,
};

const addressOf = (i: number): string => `10.96.${i >> 8}.${i & 255}`;

const serviceOf = (i: number): Service =>
  ({
    metadata: { namespace: 'shop', name: `s${i}`, resourceVersion: '1' },
    spec: { clusterIP: addressOf(i), ports: [{ port: 80 }] },
  }) as Service;

const sliceOf = (i: number, count = ENDPOINTS): EndpointSlice => ({
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: {
    namespace: 'shop',
    name: `s${i}`,
    resourceVersion: String(100 - count),
    labels: { 'kubernetes.io/service-name': `s${i}` },
  },
  addressType: 'IPv4',
  ports: [{ name: '', port: 80 }],
  endpoints: Array.from({ length: count }, (_, n) => ({ addresses: [`10.244.${4 * n + (i >> 8)}.${i & 255}`] })),
});

/** One kube-proxy and the kernel that it writes to, fed by hand. */
class LoneProxy {
  filter: PacketFilter | null = null;
  private readonly state = createKubeProxy({
    server: 'apiserver@cp',
    nodeName: 'n',
    nodeIP: '172.18.0.3',
    clusterCIDR: '10.244.0.0/16',
  });
  private readonly lists = {
    services: Array.from({ length: SERVICES }, (_, i) => serviceOf(i)),
    endpointslices: Array.from({ length: SERVICES }, (_, i) => sliceOf(i)),
    nodes: [],
  };
  private chance = 0;
  private readonly host: FilterHost = {
    podSubnet: '10.244.0.0/16',
    hostPortsAt: () => [],
    isLocal: (address) => address === '172.18.0.3',
    draw: () => (++this.chance * 0.618_034) % 1,
    isRecent: () => false,
    remember: () => {},
  };

  start(): this {
    this.hear({ type: 'start' });
    for (const [name, items] of Object.entries(this.lists)) {
      const requestId = this.state.client.informers[name]?.requestId ?? 0;
      this.hear({
        type: 'apiResponse',
        reply: true,
        requestId,
        status: 200,
        body: { metadata: { resourceVersion: '90' }, items },
      });
    }
    this.hear({ type: 'timer', key: 'sync' });
    return this;
  }

  loseEndpoint(i: number): void {
    const watchId = this.state.client.informers.endpointslices?.requestId ?? 0;
    this.hear({
      type: 'watchEvents',
      reply: true,
      watchId,
      events: [{ type: 'MODIFIED', object: sliceOf(i, ENDPOINTS - 1) }],
    });
    this.hear({ type: 'timer', key: 'sync' });
    if (this.state.last?.services !== 1) throw new Error('the change was not written');
  }

  /** The first packet of a connection to a Service, through all hooks. */
  pass(i: number): void {
    const packet = {
      protocol: 'tcp',
      source: '10.244.99.2',
      sourcePort: 40_000,
      destination: this.lists.services[i]?.spec?.clusterIP ?? '',
      port: 80,
    } as const;
    const passage = new Passage(this.host, this.filter, packet);
    passage.through('nat', 'PREROUTING');
    passage.through('filter', 'FORWARD');
    passage.through('nat', 'POSTROUTING');
    if (!passage.isTranslated) throw new Error('no rule has sent the packet on');
  }

  private hear(body: Body): void {
    for (const effect of step(this.state, { id: 1, body } as unknown as Message, ENV))
      if (effect.effect === 'send' && effect.body.type === 'iptablesRestore')
        this.filter = restoreRules(this.filter, (effect.body as IptablesRestore).rules);
  }
}

/** CPU ms from the lists of 1,000 Services with 10 endpoints each to the first packet that their rules send on. */
export function firstSync(watch: Watch): number {
  const proxy = new LoneProxy();
  const stop = watch();
  proxy.start().pass(0);
  return stop() * 1000;
}

/** The same from the change of one endpoint among them. */
export function endpointChange(watch: Watch): number {
  const proxy = new LoneProxy().start();
  const stop = watch();
  for (let i = 0; i < SERVICES; i++) {
    proxy.loseEndpoint(i);
    proxy.pass(i);
  }
  return (stop() * 1000) / SERVICES;
}

/** First packets per CPU second through such a filter, to each Service in turn. */
export function packetRate(watch: Watch): number {
  const packets = 1_000_000;
  const proxy = new LoneProxy().start();
  const stop = watch();
  for (let i = 0; i < packets; i++) proxy.pass(i % SERVICES);
  return packets / stop();
}

/** Virtual seconds per CPU second while 1,000 requests a second go to an app on 10 nodes. */
export function requestRate(watch: Watch, app: readonly object[]): number {
  const seconds = 60;
  const cluster = createCluster({ workers: 10 });
  cluster.apply(app);
  cluster.settle();
  cluster.ask({ to: 'Service/default/web', from: 'kind-worker', perSecond: 1_000 });
  const stop = watch();
  cluster.advance(seconds * 1000);
  if (cluster.usersTotal().answered < seconds * 990) throw new Error('the requests were not answered');
  return seconds / stop();
}
