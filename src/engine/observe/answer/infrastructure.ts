/** What happens to the control plane and to the nodes. */
import { isReady } from '../../../model/api/conditions.ts';
import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import type { HealthLine } from '../../../model/cluster.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyOf } from '../../../model/objects/keys.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFacts } from '../../../words/facts.ts';
import { componentOf, hostOf } from '../../kernel/types.ts';
import type { Write } from '../happenings/happening.ts';
import { hasRunOn, type Look } from './look.ts';
import { clauseOf, disruptionOf, isLive, nodeOf, type Phase } from './phase.ts';
import { briefAbsencesOf, toleratedOn } from './waits.ts';

const ELECTED = { scheduling: 'scheduler', controllers: 'controller-manager' } as const;
/** The kubelet runs these in static pods. */
const CONTROL_PLANE = ['etcd', 'apiserver', 'scheduler', 'controller-manager'];

const instancesOf = (look: Look, component: string): string[] =>
  [...look.processes].filter((address) => componentOf(address) === component);

/** The moment at which a line of the cluster's health last changed, or else the beginning of the phase. */
const changeOf = (phase: Phase, id: HealthLine['id']): { readonly at: number } =>
  phase.within(phase.recording.healthChanges).findLast((line) => line.id === id) ?? phase.step;

/** What the control plane cannot do at the end of a phase. */
export function outagesOf(phase: Phase): Clause[] {
  const { to } = phase;
  const unsteady = unsteadinessOf(phase);
  if (unsteady.length > 0) return unsteady;
  if (to.hasStopped('writes'))
    return [clauseOf({ say: 'api-down', ...whyApiIsDown(to) }, 'decisive', [changeOf(phase, 'writes')])];
  const stopped = (['scheduling', 'controllers'] as const).filter((id) => to.hasStopped(id));
  return stopped.map((id) => clauseOf({ say: 'control-missing', who: ELECTED[id] }, 'reason', [changeOf(phase, id)]));
}

/** A function that has failed again after coming back by itself is not down, although it may be at the moment of a look. */
function unsteadinessOf(phase: Phase): Clause[] {
  const changes = phase.within(phase.recording.healthChanges);
  const isUnsteady = (id: HealthLine['id']): boolean => {
    const stops = changes.filter((line) => line.id === id && line.state === 'stopped');
    return stops.length > 1 && (phase.to.hasStopped(id) || (stops.at(-1)?.at ?? 0) > (phase.from.at + phase.to.at) / 2);
  };
  const losers = (['scheduling', 'controllers'] as const).filter(isUnsteady).map((id) => ELECTED[id]);
  const isSlow = changes.findLast(({ id }) => id === 'writes')?.fact.say === 'writes-slow';
  const [first] = changes;
  if (first === undefined || (losers.length === 0 && !isSlow) || phase.to.hasStopped('writes')) return [];
  return [clauseOf({ say: 'control-unsteady', losers, isSlow }, 'decisive', [first])];
}

function whyApiIsDown(look: Look): AnswerFacts['api-down'] {
  const etcd = look.line('etcd')?.fact;
  if (etcd?.say === 'etcd-leaderless' && etcd.running < etcd.needed)
    return { because: 'quorum', running: etcd.running, voters: etcd.voters };
  const hasServer = instancesOf(look, 'apiserver').length > 0;
  const isMachineOff = !look.serverHosts.some((host) => look.powered.has(host));
  const because = etcd?.say === 'etcd-down' && !isMachineOff ? 'etcd' : hasServer ? 'other' : 'apiserver';
  return { because, running: 0, voters: 0 };
}

/** Empty unless kind or minikube has removed the machines. Nothing of the old cluster is worth a word then. */
export function replacementOf(phase: Phase): Clause[] {
  const removal = phase.within(phase.recording.clusterRemovals).at(-1);
  if (removal === undefined) return [];
  const nodes = phase.to.list<Node>('Node');
  const fact = { say: 'cluster-replaced', nodes: nodes.length, ready: nodes.filter(isReady).length } as const;
  if (nodes.length === 0 && phase.to.serverHosts.length > 0) return [];
  const joins = phase.writesOf<Node>('Node').filter(({ delivered }) => delivered > removal.delivered);
  return [clauseOf(fact, 'decisive', [removal, ...firstOfEach(joins, isArrival)])];
}

/** How the control plane gets over the loss of an instance. */
export function clausesOfControlPlane(phase: Phase): Clause[] {
  const { from, to } = phase;
  const namespace = from.objects.get(keyOf('Namespace', '', 'kube-system'));
  if (namespace && !to.same(namespace)) return [clauseOf({ say: 'data-lost' }, 'decisive', [phase.step])];
  if (to.hasStopped('writes') || unsteadinessOf(phase).length > 0) return [];
  const clauses = [...restartsOf(phase), ...quorumOf(phase)];
  if (from.hasStopped('writes')) return [clauseOf({ say: 'api-back' }, 'notable', [changeOf(phase, 'writes')])];
  if (instancesOf(to, 'apiserver').length < instancesOf(from, 'apiserver').length)
    clauses.push(
      clauseOf({ say: 'others-carry-on', who: 'apiserver' }, clauses.length > 0 ? 'context' : 'decisive', [
        changeOf(phase, 'writes'),
      ]),
    );
  for (const id of ['scheduling', 'controllers'] as const) {
    const who = ELECTED[id];
    const [was, is] = [from, to].map((look) => leaderIn(look, id));
    const chosen = phase.noted('leader-chosen').findLast(({ by }) => componentOf(by) === who);
    if (was && is && chosen?.lead && chosen.lead.host !== was) {
      const fact = { say: 'leader-changed', who, host: chosen.lead.host, afterMs: chosen.at - phase.step.at } as const;
      clauses.push(clauseOf(fact, 'reason', [chosen]));
    } else if (
      is &&
      instancesOf(to, who).length < instancesOf(from, who).length &&
      to.powered.size === from.powered.size
    )
      clauses.push(clauseOf({ say: 'others-carry-on', who }, 'decisive', [phase.step]));
  }
  return clauses;
}

function leaderIn(look: Look, id: keyof typeof ELECTED): string | undefined {
  const fact = look.line(id)?.fact;
  return fact?.say === 'leader-acts' ? fact.host : undefined;
}

/** The first component that starts again. The others have only followed it. */
function restartsOf(phase: Phase): Clause[] {
  const { from, to } = phase;
  const starts = phase.noted('process-started').filter(({ by }) => to.processes.has(by));
  const hasBooted = (host: string): boolean => starts.some(({ by }) => by === `machine@${host}`);
  const start = [...CONTROL_PLANE, 'kube-proxy', 'containerd', 'kubelet']
    .flatMap((component) => starts.filter(({ by }) => componentOf(by) === component))
    .find(({ by }) => from.powered.has(hostOf(by)) && !hasBooted(hostOf(by)));
  if (start === undefined) return [];
  const component = componentOf(start.by);
  const who = CONTROL_PLANE.includes(component) ? component : start.by;
  const isByKubelet = component !== 'kubelet' && component !== 'containerd';
  const fact = { say: 'component-restarted', who, isByKubelet } as const;
  // The time since a repair would be taken for the length of the outage.
  if (!from.processes.has(start.by)) return [clauseOf(fact, isByKubelet ? 'notable' : 'context', [start])];
  return [clauseOf({ ...fact, afterMs: phase.delayOf(start) }, 'decisive', [start])];
}

function quorumOf(phase: Phase): Clause[] {
  const { from, to, recording } = phase;
  const [was, is] = [from, to].map((look) => look.line('etcd')?.fact);
  if (was?.say !== 'etcd-in-touch' || is?.say !== 'etcd-in-touch' || is.inTouch >= was.inTouch) return [];
  const hasNewLeader = phase.noted('etcd-led').length > 0;
  const fact = { say: 'quorum-kept', inTouch: is.inTouch, voters: is.voters, hasNewLeader } as const;
  const first = phase.within(recording.healthChanges).find(({ id }) => id === 'etcd');
  return [clauseOf(fact, 'decisive', [first ?? phase.step])];
}

export function clausesOfNodes(phase: Phase): Clause[] {
  const writes = phase.writesOf<Node>('Node');
  return [
    ...briefAbsencesOf(phase),
    ...readinessOf(phase, writes),
    ...openingsOf(phase, writes),
    ...closingsOf(phase, writes),
  ];
}

const nameIn = ({ object }: Write<Node>): string => object.metadata.name;

/** The first write of each node that passes a test. */
const firstOfEach = (writes: readonly Write<Node>[], test: (write: Write<Node>) => unknown): Write<Node>[] =>
  [...groupBy(writes.filter(test), nameIn).values()].map(([first]) => first);

const isLoss = ({ presence }: Write): boolean => presence === 'lost';

const isArrival = ({ presence }: Write): boolean => presence === 'back' || presence === 'first';

/** The time since the step that took a node away. Its kubelet may have stopped some steps before anybody notices. */
function silenceBefore(phase: Phase, write: Write<Node>): number | undefined {
  const looks = phase.recording.looks.filter(({ delivered }) => delivered < write.delivered);
  const heard = looks.findLast(({ processes }) => processes.has(`kubelet@${nameIn(write)}`));
  if (!isLoss(write) || heard === looks.at(-1)) return phase.delayOf(write);
  return heard && write.at - (phase.recording.stepTimes.find((at) => at >= heard.at) ?? heard.at);
}

function readinessOf(phase: Phase, writes: readonly Write<Node>[]): Clause[] {
  const { to, recording } = phase;
  const lost = firstOfEach(writes, isLoss);
  // A node that has rebooted reports itself NotReady for a moment.
  const lasting = lost.filter(
    ({ key, change }) => change === 'node-silent' || !isReady((to.objects.get(key) ?? {}) as Node),
  );
  const back = firstOfEach(writes, isArrival).filter(({ key }) => isReady((to.objects.get(key) ?? {}) as Node));
  const clauses: Clause[] = [];
  const about = (same: readonly [Write<Node>, ...Write<Node>[]]) => ({
    count: same.length,
    node: nameIn(same[0]),
    afterMs: silenceBefore(phase, same[0]),
  });
  const absenceOf = ({ key, at }: Write<Node>): number | undefined => {
    const loss = (recording.writes as Write<Node>[]).findLast((one) => one.key === key && one.at <= at && isLoss(one));
    const noticedMs = loss && silenceBefore(phase, loss);
    return loss && noticedMs !== undefined ? at - loss.at + noticedMs : undefined;
  };
  const keysOf = (same: readonly Write<Node>[]): string[] => same.map(({ key }) => key);
  for (const [isSilent, same] of groupBy(lasting, ({ change }) => change === 'node-silent'))
    clauses.push(clauseOf({ say: 'node-not-ready', ...about(same), isSilent }, 'reason', same, keysOf(same)));
  // A node whose object was deleted joins anew.
  for (const [isNew, same] of groupBy(back, ({ object }) => recording.start.same(object) === undefined)) {
    const rejoins = isNew && recording.start.objects.has(same[0].key);
    const fact = { say: 'node-ready', ...about(same), isNew, ...(!isNew && { afterMs: absenceOf(same[0]) }) } as const;
    clauses.push(clauseOf(fact, rejoins ? 'decisive' : isNew ? 'reason' : 'context', same, keysOf(same)));
  }
  for (const write of back) {
    const node = nameIn(write);
    const pods = phase.apps.flatMap((app) =>
      app.object.kind === 'DaemonSet' ? [] : app.before.filter((pod) => nodeOf(pod) === node),
    );
    const stays = (pod: Pod): boolean => isLive(to.same(pod) ?? pod) && to.same(pod) !== undefined;
    const wasTainted = write.before?.spec?.taints?.some(({ effect }) => effect === 'NoExecute');
    if (wasTainted && pods.length > 0 && pods.every(stays))
      clauses.push(
        clauseOf(
          {
            say: 'eviction-averted',
            node,
            afterMs: absenceOf(write),
            toleratedMs: toleratedOn(write.before as Node, pods),
          },
          'decisive',
          [write],
          [write.key],
        ),
      );
  }
  for (const removal of writes.filter(({ after, key, isByUser }) => !after && isByUser && !to.objects.has(key))) {
    const node = nameIn(removal);
    if (to.processes.has(`kubelet@${node}`))
      clauses.push(clauseOf({ say: 'node-not-registered', node }, 'decisive', [removal], [removal.key]));
  }
  return clauses;
}

/** Nodes that are down, although the API says otherwise. */
export function unnoticedNodesOf(phase: Phase): Clause[] {
  const { to } = phase;
  const without = to.lacking('controllers');
  const nodes = to.list<Node>('Node').filter((node) => {
    const { name } = node.metadata;
    return isReady(node) && !to.processes.has(`kubelet@${name}`) && !to.serverHosts.includes(name);
  });
  if (without === undefined || nodes[0] === undefined) return [];
  const fact = { say: 'node-seems-ready', count: nodes.length, node: nodes[0].metadata.name, without } as const;
  return [clauseOf(fact, 'decisive', [phase.step])];
}

export const isClosed = ({ spec }: Node): boolean =>
  spec?.unschedulable === true || (spec?.taints ?? []).some(({ effect }) => effect !== 'PreferNoSchedule');

const isOpen = (node: Node | undefined): boolean => node !== undefined && isReady(node) && !isClosed(node);

/** The pods of the user's apps that can be on any node. */
const movablePodsIn = (phase: Phase, when: 'before' | 'after'): Pod[] =>
  phase.apps.flatMap((app) => (app.object.kind === 'DaemonSet' ? [] : app[when].filter(isLive)));

/** Kubernetes does not rebalance, so a node that takes pods again gets only new ones. */
function openingsOf(phase: Phase, writes: readonly Write<Node>[]): Clause[] {
  const { to, from, recording } = phase;
  const pods = movablePodsIn(phase, 'after');
  const wasPlaced = (pod: Pod): boolean => from.same(pod)?.spec.nodeName !== undefined;
  const opened = firstOfEach(writes, ({ key, before, after }) => {
    const hadPods = movablePodsIn(phase, 'before').some((pod) => nodeOf(pod) === after?.metadata.name);
    const wasShut = !isOpen(from.objects.get(key) as Node) || (hadPods && !isOpen(before));
    return isOpen(after) && wasShut && isOpen(to.objects.get(key) as Node);
  }).filter((write) => !pods.some((pod) => nodeOf(pod) === nameIn(write) && wasPlaced(pod)));
  const [first] = opened;
  if (first === undefined || !pods.some(wasPlaced)) return [];
  const staysEmpty = !pods.some((pod) => opened.some((write) => nameIn(write) === nodeOf(pod)));
  const isBack = staysEmpty && recording.start.objects.has(first.key);
  const fact = { say: 'no-pod-moves', count: opened.length, node: nameIn(first), isBack } as const;
  const keys = opened.map(({ key }) => key);
  return [clauseOf(fact, staysEmpty ? 'decisive' : 'reason', opened, keys)];
}

/** A cordon or a NoSchedule taint leaves the pods where they are, and a drain leaves those of DaemonSets. */
function closingsOf(phase: Phase, writes: readonly Write<Node>[]): Clause[] {
  const { from, to } = phase;
  const closed = firstOfEach(
    writes,
    ({ isByUser, before, after }) => isByUser && before && after && !isClosed(before) && isClosed(after),
  ).filter(({ key }) => isClosed((to.objects.get(key) ?? {}) as Node));
  const [first] = closed;
  if (first === undefined) return [];
  const node = nameIn(first);
  const keys = closed.map(({ key }) => key);
  const isThere = (pod: Pod): boolean => closed.some((write) => nameIn(write) === nodeOf(pod));
  const pods = movablePodsIn(phase, 'before').filter(isThere);
  const isDrained = phase.writesOf<Pod>('Pod').some(({ object }) => isThere(object) && disruptionOf(object));
  const doAllStay = !isDrained && pods.every((pod) => hasRunOn(pod, from, to));
  const isCordoned = closed.every(({ object }) => object.spec?.unschedulable);
  const fact = {
    say: 'node-closed',
    count: closed.length,
    node,
    isCordoned,
    pods: doAllStay ? pods.length : 0,
  } as const;
  const clauses = [clauseOf(fact, isDrained ? 'notable' : 'decisive', closed, keys)];
  const daemons = phase.apps.flatMap(({ after }) => after.filter((pod) => controllerOf(pod)?.kind === 'DaemonSet'));
  if (isDrained && daemons.some((pod) => isThere(pod) && isLive(pod) && hasRunOn(pod, from, to)))
    clauses.push(clauseOf({ say: 'daemons-stay', count: closed.length, node }, 'reason', closed, keys));
  return clauses;
}
