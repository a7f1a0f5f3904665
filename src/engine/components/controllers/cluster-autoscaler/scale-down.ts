/** Judges which nodes are needed, and begins to remove the others. Source: cluster-autoscaler/core/scaledown/planner */
import type { Node, Pod } from '../../../../model/api/generated/types.ts';
import { controllerOf } from '../../../../model/api/object.ts';
import type { NodeVerdict } from '../../../../words/cloud-facts.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { allocatableOf, requestedBy } from '../../../scheduling/simulation.ts';
import { Budgets, whyPodBlocks } from './blocking-pods.ts';
import { type Group, isReady, type Scan } from './groups.ts';
import { beginRemoval, hasToMove, isLongTerminating, podsToMove } from './removal.ts';
import { reportVerdict } from './report.ts';
import { needsRoom, type Snapshot } from './snapshot.ts';
import { keepOnly } from './state.ts';

const DISABLED = 'cluster-autoscaler.kubernetes.io/scale-down-disabled';
const MOST_REMOVALS = 10;

interface Member {
  readonly node: Node;
  readonly name: string;
  readonly group: Group;
}

const membersOf = ({ groups }: Scan): Member[] =>
  groups.flatMap((group) =>
    [...group.ready, ...group.unready].map((node) => ({ node, name: node.metadata.name, group })),
  );

/** How many of its nodes may still go. */
const surplusOf = ({ state }: Scan, { machines, min }: Group): number =>
  machines.filter((name) => !state.removals.has(name)).length - min;

/** `snapshot` is asked for only if a node might be removed. */
export function judgeNodes(scan: Scan, snapshot: () => Snapshot): void {
  const { state, context } = scan;
  const members = membersOf(scan);
  keepOnly(
    state.judged,
    members.map(({ name }) => name),
  );
  const candidates: Member[] = [];
  for (const member of members) {
    const verdict = verdictWithoutTrial(scan, member);
    if (verdict) record(scan, member, verdict);
    else candidates.push(member);
  }
  if (candidates.length === 0) return;

  const trial = new RemovalTrial(scan, snapshot());
  for (const name of state.removals.keys()) if (context.store('nodes').has(name)) trial.evacuate(name);
  // Busy nodes are found before any pod is moved on paper. Of the others, those that were unneeded before come first.
  const idle = candidates.filter((member) => {
    const verdict = whyBusy(scan, member.node, snapshot().simulation.podsOn(member.name));
    if (verdict) record(scan, member, verdict);
    return verdict === undefined;
  });
  const rankOf = ({ name }: Member): number =>
    (trial.podsToMove(name).length > 0 ? 2 : 0) + (state.judged.get(name)?.verdict.because === 'unneeded' ? 0 : 1);
  const leaving = new Map<Group, number>();
  for (const member of idle.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const { name, group } = member;
    const taken = leaving.get(group) ?? 0;
    const verdict = taken >= surplusOf(scan, group) ? atMinimum(group) : trial.tryToRemove(name);
    if (verdict === undefined) leaving.set(group, taken + 1);
    record(scan, member, verdict ?? { because: 'unneeded' });
  }
}

const atMinimum = ({ name, min }: Group): NodeVerdict => ({ because: 'minimum', group: name, min });

function verdictWithoutTrial(scan: Scan, { node, name, group }: Member): NodeVerdict | undefined {
  const { state, settings, context } = scan;
  if (state.removals.has(name)) return { because: 'leaving' };
  if (surplusOf(scan, group) <= 0) return atMinimum(group);
  if (!settings.scalesDown || node.metadata.annotations?.[DISABLED] === 'true') return { because: 'disabled' };
  // A node that could not be drained is not tried again for a while.
  const last = state.judged.get(name);
  if (last?.verdict.pod !== undefined && context.now < last.since + settings.recheckMs) return last.verdict;
  // Only the simulation knows where the pods will go that are waiting or being evicted.
  if (state.unschedulable.size > 0 || state.removals.size > 0) return undefined;
  const pods = context
    .store<Pod>('pods')
    .by('node', name)
    .filter((pod) => needsRoom(scan, pod));
  return whyBusy(scan, node, pods);
}

function record({ state, settings, context }: Scan, { node, name }: Member, given: NodeVerdict): void {
  const last = state.judged.get(name);
  if (last?.verdict === given) return;
  const isNews = last?.verdict.because !== given.because || last.verdict.pod !== given.pod;
  const since = isNews || given.pod !== undefined ? context.now : last.since;
  const waitMs = isReady(node) ? settings.unneededMs : settings.unreadyMs;
  const dueAt = Math.max(since + waitMs, state.coolsDownUntil ?? since);
  const verdict = given.because === 'unneeded' ? { ...given, dueAt } : given;
  state.judged.set(name, { verdict, since });
  if (isNews) reportVerdict(context, name, verdict);
}

/** Begins to remove the nodes whose time has come: several empty ones at once, but only one that has to be drained. */
export function scaleDown(scan: Scan): void {
  const { state, context } = scan;
  for (const { node, name, group } of membersOf(scan)) {
    const { dueAt = Number.POSITIVE_INFINITY } = state.judged.get(name)?.verdict ?? {};
    if (context.now < dueAt || surplusOf(scan, group) <= 0 || state.removals.size >= MOST_REMOVALS) continue;
    const pods = podsToMove(name, context);
    if (pods.length > 0 && [...state.removals.values()].some(({ isDrain }) => isDrain)) continue;
    beginRemoval(scan, node, pods);
  }
}

/** Takes nodes out of the snapshot one after the other, so that no two count on the same free room. */
class RemovalTrial {
  private readonly budgets: Budgets;
  private destinations: readonly string[];

  constructor(
    private readonly scan: Scan,
    private readonly snapshot: Snapshot,
  ) {
    this.budgets = new Budgets(scan);
    // A node that is only expected cannot take the pods of another.
    this.destinations = snapshot.nodes.filter((name) => scan.context.store('nodes').has(name));
  }

  podsToMove(node: string): Pod[] {
    return this.snapshot.simulation.podsOn(node).filter((pod) => hasToMove(pod, this.scan.context));
  }

  /** The pods of a node that is being drained will need room elsewhere. */
  evacuate(node: string): void {
    const { simulation } = this.snapshot;
    this.destinations = this.destinations.filter((name) => name !== node);
    for (const pod of this.podsToMove(node).filter(({ metadata }) => metadata.deletionTimestamp === undefined)) {
      simulation.remove(pod);
      simulation.placeOnAny(pod, this.destinations);
    }
  }

  /** Says why the node has to stay. Otherwise it leaves the snapshot, and its pods move to other nodes. */
  tryToRemove(name: string): NodeVerdict | undefined {
    const { scan, budgets } = this;
    const { simulation } = this.snapshot;
    const pods = this.podsToMove(name);
    const blocked = pods.map((pod) => whyPodBlocks(scan, budgets, pod)).find(Boolean);
    if (blocked) return blocked;

    const all = simulation.podsOn(name);
    const others = this.destinations.filter((other) => other !== name);
    simulation.removeNode(name);
    const homeless = pods.find((pod) => !simulation.placeOnAny(pod, others));
    if (homeless) {
      simulation.addNode(scan.context.store<Node>('nodes').get(name) as Node);
      for (const pod of all) simulation.place(pod, name);
      return { because: 'no-place', pod: objectKey(homeless) };
    }
    for (const pod of pods) budgets.spendOn(pod);
    this.destinations = others;
    return undefined;
  }
}

/** Utilization is what pods request, and not what they use. Source: cluster-autoscaler/simulator/utilization */
function whyBusy({ settings, context }: Scan, node: Node, placed: readonly Pod[]): NodeVerdict | undefined {
  const { threshold, ignoresDaemonSets } = settings;
  const pods = placed.filter((pod) => !isLongTerminating(pod, context));
  const ignored = requestedBy(pods.filter((pod) => ignoresDaemonSets && controllerOf(pod)?.kind === 'DaemonSet'));
  const requested = requestedBy(pods);
  const allocatable = allocatableOf(node);
  const shareOf = (name: 'cpu' | 'memory'): number =>
    (requested[name] - ignored[name]) / (allocatable[name] - ignored[name]);
  const resource = shareOf('cpu') > shareOf('memory') ? 'cpu' : 'memory';
  if (!(shareOf(resource) > threshold)) return undefined;
  return { because: 'busy', resource, percent: percentOf(shareOf(resource)), threshold: percentOf(threshold) };
}

const percentOf = (share: number): number => Math.round(share * 1000) / 10;
