// @module-tag slow

/**
 * Looking never changes a cluster. Each random run is played twice, and somebody looks at one of the two all the time.
 *
 * A query takes no time, so both clusters must stay equal in every bit. A request or a typed command is a message, as
 * in a real cluster. It uses up the jitter of its links and a turn of a load balancer, it may fill a cache, and others
 * can wait for its connection or for etcd to confirm its read. Later messages can then come a little earlier or later,
 * and a close race can end the other way. So the runs with requests have no jitter, and one API server and one etcd
 * member that stay up. Then everything that is stored must be equal, down to the names, UIDs, times and revisions.
 */
import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../model/api/object.ts';
import { isServedBy, KINDS } from '../api/kinds/index.ts';
import type { Kind } from '../api/kinds/kind.ts';
import { collectionPath } from '../api/resources.ts';
import { ReadOnlyCall, type SimulatedCluster } from '../index.ts';
import { outputOfRead } from '../inputs/calls/read-only-command.ts';
import { bySuite, IS_LONG, SEED } from './effort.ts';
import { perform, type RandomAction } from './simulation/acts.ts';
import { Dice } from './simulation/dice.ts';
import { type Profile, planOf, type RandomRun } from './simulation/plan.ts';
import { startCluster } from './simulation/start.ts';

type Look = (cluster: SimulatedCluster, dice: Dice) => void;

const MINUTES = bySuite({ ci: 0.5, long: 1 });
/** Each value of SEED has a range of its own. */
const FIRST_SEED = (SEED - 1) * 1_000 + 1;
const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

const listedKinds = ({ options }: SimulatedCluster): Kind[] =>
  KINDS.filter((kind) => kind.verbs.includes('watch') && isServedBy(options.version, kind));

/** An object of a kind whose cache the API server has filled already. It fills that of StorageClasses only for claims. */
function anyObject(cluster: SimulatedCluster, dice: Dice): [Kind, KubernetesObject] | undefined {
  const filled = listedKinds(cluster).filter(({ kind }) => kind !== 'StorageClass' && cluster.list(kind).length > 0);
  if (filled.length === 0) return undefined;
  const kind = dice.pick(filled);
  return [kind, dice.pick(cluster.list(kind.kind))];
}

const query: Look = (cluster, dice) => {
  const [kind, object] = anyObject(cluster, dice) ?? [];
  if (kind === undefined || object === undefined) return;
  const { namespace, name } = object.metadata;
  const ref = { kind: kind.kind, namespace, name };
  cluster.get(ref.kind, namespace ?? null, name);
  cluster.why(ref);
  cluster.effects(ref);
  cluster.trace(ref);
  cluster.relations(ref);
  cluster.eventsOf(ref);
  cluster.users();
  cluster.follow();
  cluster.diagnose({ forecast: IS_LONG && dice.chance(0.05) });
  for (const node of cluster.list('Node')) {
    cluster.rules(node.metadata.name);
    cluster.nodeDetails(node.metadata.name);
  }
  for (const pod of cluster.list('Pod', 'default')) {
    cluster.logs('default', pod.metadata.name);
    cluster.schedulingDecision('default', pod.metadata.name);
  }
  // These run in copies, which take longer to make.
  if (!dice.chance(0.2)) return;
  const call = new ReadOnlyCall(cluster, { method: 'GET', path: collectionPath(kind) });
  expect(call.needsWrite, `a list of ${kind.plural} needs a write`).toBe(false);
  outputOfRead(cluster, '1', `kubectl get ${kind.plural} -A\n`);
};

function listAndWatch(cluster: SimulatedCluster, kind: Kind): void {
  const request = { method: 'GET', path: collectionPath(kind) } as const;
  cluster.submit(request, () => {});
  cluster.watch(request, () => {});
}

const request: Look = (cluster, dice) => {
  const [kind, object] = anyObject(cluster, dice) ?? [];
  if (kind === undefined || object === undefined) return;
  listAndWatch(cluster, kind);
  const { namespace = 'default', name } = object.metadata;
  const line = dice.pick([
    `kubectl get ${kind.plural} -A -o wide`,
    `kubectl get ${kind.plural} -A --watch`,
    `kubectl -n ${namespace} get ${kind.plural} ${name} -o yaml`,
    'kubectl -n kube-system logs -l k8s-app=kube-dns',
    'kubectl describe service kubernetes',
    'kubectl auth can-i create pods',
    'kubectl run tried --image nginx:1.27 --dry-run=server',
    `ssh kind-control-plane ${ETCDCTL} get ${kind.storage} --prefix`,
  ]);
  // An earlier command may still run in its terminal.
  cluster.submitTyped(`look-${dice.int(0, 1e9)}`, `${line}\n`);
};

/** A cluster in which every message on a link takes the same time. */
function withoutJitter(cluster: SimulatedCluster): SimulatedCluster {
  const { wires } = cluster.kernel;
  const link = wires.link.bind(wires);
  wires.link = (from, to, now) => Object.assign(link(from, to, now), { sent: 0 });
  return cluster;
}

function sparesControlPlane(act: RandomAction): boolean {
  if (act.do !== 'fault') return act.do !== 'members';
  return typeof act.fault.target === 'string' && /^(pod |kind-worker)/.test(act.fault.target);
}

const startOf = ({ options, seed }: RandomRun): SimulatedCluster =>
  startCluster({ ...options, shortcuts: false }, seed);

/** What later results follow from: etcd's keys, the random streams, and the answers that users have got. */
function resultsOf(cluster: SimulatedCluster): Record<string, string> {
  const keys = [...(cluster.store()?.keys.entries() ?? [])];
  const results = [...keys, ...cluster.kernel.streams, ['users', cluster.usersTotal()] as const];
  return Object.fromEntries(results.map(([name, value]) => [name, JSON.stringify(value)]));
}

function playBoth(plan: RandomRun, seen: SimulatedCluster, unseen: SimulatedCluster, look: Look): void {
  const dice = new Dice(plan.seed, 'looks');
  for (const act of plan.acts) {
    if (act.do === 'wait') look(seen, dice);
    perform(seen, act);
    perform(unseen, act);
  }
}

const plansOf = (count: number, ...profiles: Profile[]): RandomRun[] =>
  Array.from({ length: count }, (_, i) => planOf(FIRST_SEED + i, profiles[i % profiles.length] as Profile, MINUTES));

describe('a cluster without shortcuts', () => {
  it.each(plansOf(bySuite({ ci: 2, long: 4 }), 'kind', 'cloud', 'ha', 'files'))(
    'is not changed at all by queries: seed $seed',
    (plan) => {
      const seen = startOf(plan);
      const unseen = startOf(plan);
      seen.observe(() => {});
      playBoth(plan, seen, unseen, query);
      expect(seen.digest()).toBe(unseen.digest());
    },
  );

  const withOneServer = plansOf(bySuite({ ci: 4, long: 16 }), 'kind', 'cloud')
    .filter(({ options }) => (options.controlPlanes ?? 1) <= 1)
    .map((plan) => ({ ...plan, acts: plan.acts.filter(sparesControlPlane) }));

  it.each(withOneServer)('stores the same whatever is requested and typed to read it: seed $seed', (plan) => {
    const seen = withoutJitter(startOf(plan));
    const unseen = withoutJitter(startOf(plan));
    playBoth(plan, seen, unseen, request);
    expect(resultsOf(seen)).toEqual(resultsOf(unseen));
  });

  it('stores the same after the first list and watch of every kind', () => {
    const plan = planOf(1, 'kind', MINUTES);
    const seen = withoutJitter(startOf(plan));
    const unseen = withoutJitter(startOf(plan));
    for (const kind of listedKinds(seen)) {
      listAndWatch(seen, kind);
      seen.advance(200);
      unseen.advance(200);
    }
    expect(resultsOf(seen)).toEqual(resultsOf(unseen));
  });
});
