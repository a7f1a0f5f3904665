import { type Dict, isTrue, mapLeaves } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import type { Chart } from '../chart.ts';
import { during, fail, problemOf } from '../failure.ts';
import type { Helm } from '../helm.ts';
import { runHooks } from '../hooks.ts';
import { capabilitiesOf, type DryRun, dryRunOf, render, userValues } from '../prepare.ts';
import { rollsBack, waitIfAsked } from '../readiness.ts';
import {
  createRelease,
  historyOf,
  NOT_FOUND,
  ownLabels,
  type Release,
  reachCluster,
  timestamp,
  updateRelease,
} from '../release.ts';
import { adoptable, deleteAll, isSame, ownObjects, type Placed, updateAll } from '../resources.ts';
import { fillIn, resolveSubcharts } from '../values.ts';
import { contentOf, installableChart, installRelease, userLabels } from './install.ts';
import { computedValues, printRelease } from './status.ts';

/** Source: pkg/action/upgrade.go of Helm */
export function* upgrade(helm: Helm): Run<void> {
  const [name = '', reference = ''] = helm.args;
  const dryRun = dryRunOf(helm);
  const isTable = helm.flags.text('output') === 'table';
  const version = yield* during('UPGRADE FAILED', reachCluster(helm));
  const history = yield* historyOf(helm, name);
  if (helm.flags.isOn('install') && (history.at(-1)?.info.status ?? 'uninstalled') === 'uninstalled') {
    if (isTable) helm.out(`Release "${name}" does not exist. Installing it now.\n`);
    printRelease(helm, yield* installRelease(helm, name, reference, dryRun, true));
    return;
  }
  const chart = yield* installableChart(helm, reference);
  const values = yield* userValues(helm);
  const release = yield* during('UPGRADE FAILED', upgradeRelease(helm, { history, chart, values, version, dryRun }));
  if (isTable) helm.out(`Release "${name}" has been upgraded. Happy Helming!\n`);
  printRelease(helm, release);
}

interface Upgrade {
  readonly history: readonly Release[];
  readonly chart: Chart;
  readonly values: Dict;
  /** Of the cluster. */
  readonly version: string;
  readonly dryRun: DryRun;
}

/** Without new values, those of the current revision are kept. */
function withOldValues({ flags }: Helm, current: Release, { chart, values }: Upgrade): [Chart, Dict] {
  const old = mapLeaves(current.config ?? {});
  if (flags.isOn('reset-values')) return [chart, values];
  if (flags.isOn('reuse-values')) return [{ ...chart, values: computedValues(current) }, fillIn(values, old, false)];
  return [chart, flags.isOn('reset-then-reuse-values') ? fillIn(values, old, false) : isTrue(values) ? values : old];
}

function applyMethod({ flags }: Helm, before: Release): 'ssa' | 'csa' {
  const text = flags.text('server-side');
  if (!/^(auto|true|false)$/.test(text)) fail(`invalid/unknown release server-side apply method: ${text}`);
  return text === 'true' || (text === 'auto' && before.apply_method === 'ssa') ? 'ssa' : 'csa';
}

function* upgradeRelease(helm: Helm, wanted: Upgrade): Run<Release> {
  const { history, dryRun } = wanted;
  const [name = '', { flags }, last] = [helm.args[0], helm, history.at(-1)];
  if (dryRun === 'none' && flags.isOn('hide-secret')) fail('hiding Kubernetes secrets requires a dry-run mode');
  if (last?.info.status.startsWith('pending-')) fail('another operation (install/upgrade/rollback) is in progress');
  const current = history.findLast(({ info }) => info.status === 'deployed') ?? last;
  if (last === undefined || current === undefined || current.info.status.startsWith('uninstall'))
    fail(`"${name}" has no deployed releases`);
  const [whole, values] = withOldValues(helm, current, wanted);
  const chart = resolveSubcharts(whole, values);
  const facts = { name, namespace: current.namespace, revision: last.version + 1, isUpgrade: true };
  const rendered = yield* render(
    helm,
    chart,
    values,
    facts,
    yield* capabilitiesOf(helm, wanted.version),
    dryRun !== 'client',
  );
  const description = dryRun === 'none' ? 'Preparing upgrade' : 'Dry run complete';
  const labels = Object.entries({ ...ownLabels(last), ...userLabels(helm) }).filter(([, value]) => value !== 'null');
  const release: Release = {
    name,
    info: {
      first_deployed: current.info.first_deployed,
      last_deployed: timestamp(helm),
      description,
      status: 'pending-upgrade',
      notes: rendered.notes,
    },
    ...contentOf(helm, chart, values, rendered),
    version: facts.revision,
    namespace: facts.namespace,
    apply_method: applyMethod(helm, last),
    labels: Object.fromEntries(labels),
  };
  const before = yield* ownObjects(helm, current, 'current release');
  const target = yield* ownObjects(helm, release, 'new release');
  const added = target.filter((one) => !before.some((old) => isSame(old, one)));
  before.push(...(yield* during('unable to continue with update', adoptable(helm, release, added))));
  if (dryRun !== 'none') return release;
  yield* createRelease(helm, release, history);
  const problem = yield* change(helm, release, 'upgrade', before, target);
  if (problem === undefined) {
    // The limit on the history may have removed a revision that had failed.
    yield* problemOf(updateRelease(helm, current, 'superseded'));
    yield* updateRelease(helm, release, 'deployed', flags.text('description') || 'Upgrade complete');
    return release;
  }
  helm.err(`level=WARN msg="upgrade failed" name=${name} error=${JSON.stringify(problem)}\n`);
  yield* updateRelease(helm, release, 'failed', `Upgrade "${name}" failed: ${problem}`);
  if (!rollsBack(helm)) fail(problem);
  const good = history.findLast(({ info }) => info.status === 'deployed' || info.status === 'superseded');
  if (good === undefined)
    fail(
      `unable to find a previously successful release when attempting to rollback. original upgrade error: ${problem}`,
    );
  yield* during(
    `an error occurred while rolling back the release. original upgrade error: ${problem}`,
    rollBackTo(helm, name, good.version),
  );
  return fail(`release ${name} failed, and has been rolled back due to rollback-on-failure being set: ${problem}`);
}

/** Applies a revision between its hooks, and returns why that failed. */
function* change(
  helm: Helm,
  release: Release,
  event: string,
  before: readonly Placed[],
  target: readonly Placed[],
): Run<string | undefined> {
  const created: Placed[] = [];
  function* run(): Run<void> {
    yield* during(`pre-${event} hooks failed`, runHooks(helm, release, `pre-${event}`));
    yield* updateAll(helm, before, target, release.apply_method === 'ssa', created);
    yield* waitIfAsked(helm, target);
    yield* during(`post-${event} hooks failed`, runHooks(helm, release, `post-${event}`));
  }
  const problem = yield* problemOf(run());
  if (problem !== undefined && helm.flags.isOn('cleanup-on-fail')) yield* problemOf(deleteAll(helm, created));
  return problem;
}

/** Source: pkg/action/rollback.go of Helm */
export function* rollback(helm: Helm): Run<void> {
  const [name = '', revision = '0'] = helm.args;
  if (!/^\d+$/.test(revision))
    fail(`could not convert revision to a number: strconv.Atoi: parsing "${revision}": invalid syntax`);
  const dryRun = dryRunOf(helm);
  yield* reachCluster(helm);
  yield* rollBackTo(helm, name, Number(revision), dryRun);
  helm.out('Rollback was a success! Happy Helming!\n');
}

/** Makes a new revision with the content of an old one; 0 is the one before the last. */
function* rollBackTo(helm: Helm, name: string, revision: number, dryRun: DryRun = 'none'): Run<void> {
  const history = yield* historyOf(helm, name);
  const last = history.at(-1) ?? fail(NOT_FOUND);
  const wanted = revision || last.version - 1;
  const old = history.find(({ version }) => version === wanted) ?? fail(`release has no ${wanted} version`);
  if (dryRun !== 'none') return;
  const times = { first_deployed: last.info.first_deployed, last_deployed: timestamp(helm) };
  const release: Release = {
    ...old,
    info: { ...times, description: `Rollback to ${wanted}`, status: 'pending-rollback', notes: old.info.notes },
    hooks: mapLeaves(old.hooks ?? []),
    version: last.version + 1,
    apply_method: applyMethod(helm, old),
  };
  const before = yield* ownObjects(helm, last, 'current release');
  const target = yield* ownObjects(helm, release, 'new release');
  yield* createRelease(helm, release, history);
  const problem = yield* change(helm, release, 'rollback', before, target);
  if (problem !== undefined) {
    yield* updateRelease(helm, release, 'failed', `Rollback "${name}" failed: ${problem}`);
    fail(problem);
  }
  for (const one of history.filter(({ info }) => info.status === 'deployed'))
    yield* updateRelease(helm, one, 'superseded');
  yield* updateRelease(helm, release, 'deployed');
}
