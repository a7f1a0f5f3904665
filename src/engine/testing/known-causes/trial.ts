/** Puts known causes into a random app, and holds the diagnosis against them and against what happens next. */
import { hasCondition } from '../../../model/api/conditions.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { timeOfOutlook } from '../../../model/protocol/diagnosis.ts';
import { createCluster, type Finding, perform, type SimulatedCluster } from '../../index.ts';
import { BREAKS } from './faults.ts';
import { type Editing, MISTAKES } from './mistakes.ts';
import { type App, Dice, type Manifest, manifestsOf, randomApp, type Tier } from './random-app.ts';

export interface KnownCause {
  readonly title: string;
  /** What a sentence has to contain to name it. */
  readonly words: readonly string[];
}

export interface Trial {
  readonly cluster: SimulatedCluster;
  readonly app: App;
  readonly causes: readonly KnownCause[];
}

const TITLES = [...Object.keys(MISTAKES), ...Object.keys(BREAKS)];
/** The longest that a mistake needs to show: three failed probes and a restart. */
const SHOWS_MS = 30_000;
/** Users notice a recovery only with their next requests. */
const MARGIN_MS = 30_000;

const booted = new Map<number, SimulatedCluster>();

/** The causes hit different tiers, each one to three calls away from the users' own. */
export function trialOf(seed: number, count: 1 | 2): Trial {
  const dice = new Dice(seed * 2 + count);
  const app = randomApp(dice);
  const workers = dice.between(2, 4);
  if (!booted.has(workers)) booted.set(workers, createCluster({ seed: workers, workers }));
  const cluster = (booted.get(workers) as SimulatedCluster).fork();
  const victims = app.tiers.slice(1);
  const chosen: { title: string; tier: Tier }[] = [];
  while (chosen.length < count) {
    const title = dice.pick(TITLES);
    const tier = dice.pick(victims);
    if (chosen.some((one) => one.title === title || one.tier === tier) || !canHit(title, tier, app)) continue;
    chosen.push({ title, tier });
  }
  const mistakes = chosen.filter(({ title }) => title in MISTAKES);
  const edited = (made: typeof chosen): { objects: Manifest[]; causes: KnownCause[] } => {
    const editings = app.tiers.map((tier) => editingOf(tier, app, dice));
    const causes = made.map(({ title, tier }) => ({
      title,
      words: MISTAKES[title]?.(editings[app.tiers.indexOf(tier)] as Editing) ?? [],
    }));
    return { causes, objects: editings.flatMap((one) => [one.settings, ...one.more, one.workload, one.service]) };
  };
  const { namespace } = app;
  if (namespace !== 'default') cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
  // A mistake is either there from the start, or comes with an update of the running app.
  const isUpdate = mistakes.length < count || dice.oneIn(2);
  const ask = (): void =>
    cluster.ask({ to: `Service/${namespace}/${app.tiers[0]?.name}`, perSecond: 2, followsCalls: true });
  if (isUpdate) {
    applyAll(cluster, edited([]).objects, namespace);
    cluster.runUntil(() => cluster.settled && hasAllPods(cluster, app), 300_000);
    cluster.advance(10_000);
    ask();
    cluster.advance(5_000);
    const [wrong] = cluster.diagnose({ forecast: false });
    if (wrong !== undefined) throw new Error(`seed ${seed} finds in a healthy app: ${wrong.sentence}`);
  }
  const { objects, causes } = edited(mistakes);
  if (mistakes.length > 0) {
    applyAll(cluster, objects, namespace);
    cluster.advance(isUpdate ? SHOWS_MS : 2 * SHOWS_MS);
  }
  if (!isUpdate) ask();
  // Nothing can be done after the control plane has stopped, so that comes last.
  const isLast = ({ title }: (typeof chosen)[number]): number => Number(title.includes('control plane'));
  for (const { title, tier } of chosen.filter((one) => one.title in BREAKS).sort((a, b) => isLast(a) - isLast(b))) {
    causes.push({ title, words: broken(cluster, app, title, tier, dice) });
    cluster.advance(SHOWS_MS / 2);
  }
  cluster.advance(dice.pick([10_000, 30_000, 70_000, 150_000, 400_000]));
  return { cluster, app, causes };
}

function editingOf(tier: Tier, { tiers }: App, dice: Dice): Editing {
  const caller = tiers.find(({ calls }) => calls.includes(tier)) ?? tier;
  return { ...manifestsOf(tier), tier, caller, dice, more: [] };
}

function canHit(title: string, tier: Tier, app: App): boolean {
  if (title === 'a failing probe') return tier.hasProbe;
  return title in BREAKS || MISTAKES[title]?.(editingOf(tier, app, new Dice(0))) !== undefined;
}

function applyAll(cluster: SimulatedCluster, objects: readonly Manifest[], namespace: string): void {
  const refused = cluster
    .apply(JSON.parse(JSON.stringify(objects)), { namespace })
    .find(({ verb }) => verb === 'failed');
  if (refused) throw new Error(refused.status?.message);
}

const podsOf = (cluster: SimulatedCluster, { namespace }: App, { name }: Tier): Pod[] =>
  (cluster.list('Pod', namespace) as Pod[]).filter(({ metadata }) => metadata.labels?.app === name);

function broken(cluster: SimulatedCluster, app: App, title: string, tier: Tier, dice: Dice): readonly string[] {
  const pods = podsOf(cluster, app, tier);
  const isUntouched = ({ spec }: Pod): boolean =>
    cluster.faults.every(({ fault }) => `${fault.target}` !== spec.nodeName);
  const pod = dice.pick(pods.some(isUntouched) ? pods.filter(isUntouched) : pods);
  const kubectl = (line: string): void => void cluster.run(`kubectl -n ${app.namespace} ${line}`);
  return BREAKS[title]?.({ cluster, tier, pod, node: pod.spec.nodeName ?? '', dice, kubectl }) ?? [];
}

export const names = ({ sentence }: Finding, { words }: KnownCause): boolean =>
  words.every((one) => sentence.includes(one));

/** Judged without the diagnosis: every tier has its pods, ready and on machines that are on. */
function hasAllPods(cluster: SimulatedCluster, app: App): boolean {
  const isUp = (pod: Pod): boolean =>
    hasCondition(pod, 'Ready') &&
    !pod.metadata.deletionTimestamp &&
    cluster.kernel.machines.get(pod.spec.nodeName ?? '')?.powered === true;
  return app.tiers.every((tier) => podsOf(cluster, app, tier).filter(isUp).length >= Math.min(1, tier.replicas));
}

/** The same, and ten seconds of the users' requests are all answered. It advances the cluster. */
function works(cluster: SimulatedCluster, app: App): boolean {
  const before = cluster.usersTotal();
  cluster.advance(10_000);
  const after = cluster.usersTotal();
  const isServed =
    after.answered > before.answered &&
    after.failed + after.lost + after.refused === before.failed + before.lost + before.refused;
  return isServed && hasAllPods(cluster, app);
}

/** What is not as a finding with a single cause has predicted, in copies in which the users go on. */
export function brokenPromisesOf({ cluster, app, causes }: Trial, finding: Finding): string[] {
  const { outlook, repair } = finding;
  const broken: string[] = [];
  const isThere = (copy: SimulatedCluster): boolean =>
    copy.diagnose({ forecast: false }).some((one) => causes.some((cause) => names(one, cause)));
  if (outlook !== undefined) {
    const copy = cluster.fork();
    copy.advanceTo(timeOfOutlook(outlook) + (outlook.heals === 'no' ? 0 : MARGIN_MS));
    const holds = { no: () => isThere(copy), pods: () => hasAllPods(copy, app), fully: () => works(copy, app) };
    if (!holds[outlook.heals]()) broken.push(outlook.sentence);
  }
  if (repair !== undefined) {
    const copy = cluster.fork();
    for (const act of repair.acts) {
      const poll = perform(copy, act);
      if (typeof poll === 'function') copy.runUntil(() => poll(copy) !== undefined, 60_000);
    }
    broken.push(...unexplainedAfterRepair(copy));
    let tries = 0;
    while (tries < 45 && !(works(copy, app) && !isThere(copy))) tries++;
    if (tries === 45) broken.push(`The repair ${repair.command ?? 'of the fault'} has not helped.`);
  }
  return broken;
}

/** The last failures still count for a few seconds, in which their cause is gone. It advances the cluster. */
function unexplainedAfterRepair(cluster: SimulatedCluster): string[] {
  for (const ms of [0, 100, 400, 500, 1_000, 2_000]) {
    cluster.advance(ms);
    const unknown = cluster.diagnose({ forecast: false }).find(({ isUnknown }) => isUnknown);
    if (unknown) return [`Just after the repair: ${unknown.sentence}`];
  }
  return [];
}
