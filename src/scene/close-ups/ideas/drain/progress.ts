/** The node that is being emptied, what has become of its pods, and how many of the app's pods were ready meanwhile. */
import type { Node, Pod, PodDisruptionBudget } from '../../../../model/api/generated/types.ts';
import { controllerOf } from '../../../../model/api/object.ts';
import { selects } from '../../../../model/api/selectors.ts';
import { isSystemKey, keyIn, splitKey } from '../../../../model/objects/keys.ts';
import type { PodLife } from '../../../../model/pictures/past.ts';
import { podState } from '../../../../model/pods/pod-status.ts';
import { objectsOf } from '../../../../model/state/cluster-state.ts';
import { type App, byAge, templateOf } from '../../../kit/apps.ts';
import { workersOf } from '../../../kit/sheet/nodes.ts';
import { takesRoom } from '../../../kit/sheet/scheduling.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, fittest, livesOf, subjectOf } from '../../../kit/sheet/subjects.ts';
import { TEXT } from './text.ts';

/**
 * `waits`: a budget refuses its eviction. `retries`: the budget has refused it, but has a pod to spare by now.
 * `stays`: it is a DaemonSet's. `bare`: nobody would replace it.
 */
export type Fate = 'runs' | 'waits' | 'retries' | 'stays' | 'bare' | 'deleted';

export interface Row {
  readonly key: string;
  readonly uid: string;
  readonly app: App | undefined;
  readonly fate: Fate;
  /** Absent once it is gone. */
  readonly pod?: Pod;
  /** The pod that its workload has created in its place. */
  readonly replacement?: Pod;
}

export interface Drain {
  readonly node: string;
  readonly isCordoned: boolean;
  readonly cordonedAt: number | undefined;
  readonly app: App;
  readonly budget: PodDisruptionBudget | undefined;
  readonly rows: readonly Row[];
  /** The app's pods on other nodes that replace none of these. */
  readonly others: readonly Pod[];
  /** The pods that the DaemonSets of this node have on the other workers. */
  readonly daemons: readonly Pod[];
  readonly ready: number;
}

const isCordoned = ({ state }: Sheet, node: string): boolean =>
  state.object<Node>(`Node//${node}`)?.spec.unschedulable === true;

function budgetOf({ state }: Sheet, { object, sample }: App): PodDisruptionBudget | undefined {
  const labels = (templateOf(object) ?? sample[0])?.metadata?.labels;
  return objectsOf<PodDisruptionBudget>(state, state.keysOfKind('PodDisruptionBudget')).find(
    ({ metadata, spec }) => metadata.namespace === object.metadata.namespace && selects(spec?.selector, labels),
  );
}

function subjectsOf(sheet: Sheet): { app: App; node: string } | undefined {
  const own = sheet.apps.all.filter(({ isSystem }) => !isSystem);
  const fit = (app: App): number =>
    (app.object.kind === 'DaemonSet' ? 0.1 : 1) * (1 + app.pods.length) + (budgetOf(sheet, app) ? 1e6 : 0);
  const nodeFor = (app: App | undefined) => {
    const count = (name: string): number => app?.sample.filter(({ spec }) => spec.nodeName === name).length ?? 0;
    const node = fittest(workersOf(sheet), (name) => 1 + count(name) + (isCordoned(sheet, name) ? 1e6 : 0));
    return app && node !== undefined ? { app, node } : undefined;
  };
  return subjectOf(sheet, {
    from(key) {
      if (!key.startsWith('Node/')) return nodeFor(appOf(sheet, key) ?? own.find((app) => hasBudget(app, key)));
      const app = fittest(own, fit);
      return app && { app, node: splitKey(key).name };
    },
    all: () => [nodeFor(fittest(own, fit)) ?? []].flat(),
    lack: TEXT.lack,
  });

  function hasBudget(app: App, key: string): boolean {
    const budget = budgetOf(sheet, app);
    return budget !== undefined && keyIn(budget) === key;
  }
}

export function drainOf(sheet: Sheet): Drain | undefined {
  const found = subjectsOf(sheet);
  if (found === undefined) return undefined;
  const { app, node } = found;
  const progress = sheet.ask('drainProgress', { node });
  const isClosed = isCordoned(sheet, node);
  const cordonedAt = isClosed ? progress?.cordonedAt : undefined;
  const lives = sheet.ask('podLives', { namespace: app.object.metadata.namespace ?? '', prefix: '' }) ?? [];
  const deleted = deletedRows(sheet, lives, node, cordonedAt ?? Number.POSITIVE_INFINITY);
  const present = objectsOf<Pod>(sheet.state, sheet.state.podsOnNode(node))
    .filter((pod) => takesRoom(pod) && !deleted.some(({ uid }) => uid === pod.metadata.uid))
    .filter((pod) => !isSystemKey(keyIn(pod)) || progress?.refusedAt[keyIn(pod)] !== undefined)
    .sort(byAge)
    .map((pod): Row => {
      const key = keyIn(pod);
      const fate = fateOf(pod, isClosed, progress?.refusedAt[key] !== undefined);
      const own = sheet.apps.ofPod(pod);
      const isFree = fate === 'waits' && own !== undefined && hasPodToSpare(sheet, own);
      return { key, uid: pod.metadata.uid ?? '', pod, app: own, fate: isFree ? 'retries' : fate };
    });
  // By name, so that a pod keeps its row when it is gone.
  const rank = (row: Row): string => `${row.app === app ? 0 : 1} ${row.key}`;
  const rows = [...deleted, ...present].sort((one, other) => (rank(one) < rank(other) ? -1 : 1));
  const replacements = new Set(rows.map(({ replacement }) => replacement?.metadata.uid));
  const staying = app.pods.filter((pod) => takesRoom(pod) && pod.metadata.deletionTimestamp === undefined);
  const workers = workersOf(sheet).filter((name) => name !== node);
  return {
    app,
    node,
    rows,
    cordonedAt,
    isCordoned: isClosed,
    budget: budgetOf(sheet, app),
    others: staying.filter(({ spec, metadata }) => spec.nodeName !== node && !replacements.has(metadata.uid)),
    daemons: [...new Set(present.map((row) => row.app))]
      .flatMap((one) => (one !== app && one?.object.kind === 'DaemonSet' ? one.sample : []))
      .filter(({ spec }) => workers.includes(spec.nodeName ?? '')),
    ready: staying.filter((pod) => podState(pod).look === 'running').length,
  };
}

/** The budget asks for every pod, so no eviction will ever be allowed. */
export const isStuck = ({ rows, budget }: Drain): boolean =>
  budget?.status !== undefined &&
  (budget.status.desiredHealthy ?? 0) >= (budget.status.expectedPods ?? 0) &&
  rows.some(({ fate }) => fate === 'waits');

const hasPodToSpare = (sheet: Sheet, app: App): boolean => (budgetOf(sheet, app)?.status?.disruptionsAllowed ?? 0) > 0;

function fateOf(pod: Pod, isClosed: boolean, isRefused: boolean): Fate {
  if (pod.metadata.deletionTimestamp !== undefined) return 'deleted';
  if (isRefused && isClosed) return 'waits';
  const owner = controllerOf(pod);
  return owner === undefined ? 'bare' : owner.kind === 'DaemonSet' && isClosed ? 'stays' : 'runs';
}

/** Each deleted pod is paired with the next pod that its controller has created. */
function deletedRows(sheet: Sheet, lives: readonly PodLife[], node: string, since: number): Row[] {
  const created = lives.filter(({ createdAt = -1 }) => createdAt >= since);
  return lives
    .filter(({ deletedAt = -1, ...life }) => life.node === node && deletedAt >= since)
    .sort((one, other) => (one.deletedAt ?? 0) - (other.deletedAt ?? 0))
    .map(({ key, uid, owner }) => {
      const place = created.findIndex((one) => owner !== undefined && one.owner === owner);
      const [next] = place < 0 ? [] : created.splice(place, 1);
      const replacement = next && next.goneAt === undefined ? sheet.state.object<Pod>(next.key) : undefined;
      return { key, uid, fate: 'deleted', app: sheet.apps.of(owner) ?? appOf(sheet, key), replacement };
    });
}

export interface ReadyCount {
  readonly at: number;
  readonly ready: number;
}

/** The number of ready pods from a moment on, counted back from the present. */
export function readyCounts(sheet: Sheet, { app, ready }: Drain, from: number): ReadyCount[] {
  const changes = livesOf(sheet, app).flatMap(({ before, changes: own, deletedAt = Number.POSITIVE_INFINITY }) => {
    const all = [...own.filter(({ at }) => at < deletedAt), { at: deletedAt, look: 'terminating' }];
    return all.map(({ at, look }, i) => ({
      at,
      by: Number(look === 'running') - Number((all[i - 1] ?? before)?.look === 'running'),
    }));
  });
  const counts: ReadyCount[] = [];
  let count = ready;
  for (const { at, by } of changes.sort((one, other) => other.at - one.at)) {
    if (by === 0 || at <= from || at > sheet.state.now) continue;
    counts.unshift({ at, ready: Math.max(0, count) });
    count -= by;
  }
  return [{ at: from, ready: Math.max(0, count) }, ...counts];
}
