import { execute } from '../../go-template/execute.ts';
import { TemplateError } from '../../go-template/lex.ts';
import { parseInto, type Templates } from '../../go-template/parse.ts';
import type { Template } from '../../go-template/tree.ts';
import { asJson, type Dict, isTrue } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import { type Chart, crdsOf } from '../chart.ts';
import { during, fail, problemOf } from '../failure.ts';
import { generalFunctions } from '../functions/index.ts';
import type { Helm } from '../helm.ts';
import { runHooks } from '../hooks.ts';
import { sortManifests, withSource } from '../manifests.ts';
import { baseOf } from '../paths.ts';
import { capabilitiesOf, type DryRun, dryRunOf, type Rendered, render, userValues } from '../prepare.ts';
import { rollsBack, waitFor, waitIfAsked } from '../readiness.ts';
import {
  createRelease,
  historyOf,
  isReleaseName,
  NAME_RULE,
  type Release,
  reachCluster,
  SYSTEM_LABELS,
  storedChart,
  timestamp,
  updateRelease,
} from '../release.ts';
import { locateChart } from '../repositories.ts';
import { adoptable, build, createAll, liveObject, ownObjects, type Placed, updateAll } from '../resources.ts';
import { unixSeconds } from '../time.ts';
import { resolveSubcharts } from '../values.ts';
import { updateDependencies } from './dependency.ts';
import { printRelease } from './status.ts';
import { uninstallRelease } from './uninstall.ts';

/** Source: pkg/action/install.go of Helm */
export function* install(helm: Helm): Run<void> {
  function* run(): Run<Release> {
    const [name, reference] = nameAndChart(helm);
    return yield* installRelease(helm, name, reference, dryRunOf(helm));
  }
  printRelease(helm, yield* during('INSTALLATION FAILED', run()));
}

/** A template of its own, as `--name-template` and `--template` take one. */
export function fillTemplate(helm: Helm, name: string, text: string, data: unknown): string {
  const functions = generalFunctions(helm.chance());
  const templates = new Map() as Templates;
  try {
    parseInto(templates, { name, text }, (word) => Object.hasOwn(functions, word));
    const environment = {
      functions,
      find: (one: string) => templates.get(one),
      missingKey: undefined,
      work: { steps: 0, depth: 0 },
    };
    return execute(templates.get(name) as Template, data, environment);
  } catch (error) {
    if (error instanceof TemplateError) fail(error.message);
    throw error;
  }
}

export function nameAndChart(helm: Helm, usual?: string): [name: string, reference: string] {
  const { flags, args } = helm;
  const [first = '', second, ...extra] = args;
  if (extra.length > 0) fail(`expected at most two arguments, unexpected arguments: ${extra.join(', ')}`);
  const naming = flags.isOn('generate-name')
    ? 'generate-name'
    : flags.has('name-template')
      ? 'name-template'
      : undefined;
  if (second !== undefined) return naming ? fail(`cannot set --${naming} and also specify a name`) : [first, second];
  if (flags.has('name-template'))
    return [fillTemplate(helm, 'name-template', flags.text('name-template'), undefined), first];
  if (usual !== undefined) return [usual, first];
  if (naming === undefined) fail('must either provide a name or specify --generate-name');
  return [`${baseOf(first).split('.')[0] || 'chart'}-${unixSeconds(helm.now())}`, first];
}

/** A chart that has all its dependencies, and is no library. */
export function* installableChart(helm: Helm, reference: string): Run<Chart> {
  let chart = yield* locateChart(helm, reference);
  const { type, deprecated, dependencies = [] } = chart.metadata;
  if (type === 'library') fail('library charts are not installable');
  if (deprecated) helm.warn('this chart is deprecated');
  const missing = dependencies
    .map(({ name }) => name)
    .filter((name) => !chart.subcharts.some(({ metadata }) => metadata.name === name));
  if (missing.length === 0) return chart;
  if (!helm.flags.isOn('dependency-update'))
    fail(
      `an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
    );
  yield* updateDependencies(helm, reference);
  chart = yield* locateChart(helm, reference);
  return chart;
}

export function userLabels({ flags }: Helm): Record<string, string> {
  const pairs = flags
    .list('labels')
    .map((pair) => (pair.includes('=') ? pair.split(/=(.*)/s, 2) : fail(`${pair} must be formatted as key=value`)));
  if (pairs.some(([key = '']) => SYSTEM_LABELS.includes(key)))
    fail(`user supplied labels contains system reserved label name. System labels: [${SYSTEM_LABELS.join(' ')}]`);
  return Object.fromEntries(pairs);
}

/** The fields of a release that come from its chart and values. */
export function contentOf(
  { flags }: Helm,
  chart: Chart,
  values: Dict,
  { files }: Rendered,
): Pick<Release, 'chart' | 'config' | 'manifest' | 'hooks'> {
  const { manifests, hooks } = sortManifests(files);
  const shown = manifests.map(({ path, kind, text }) =>
    flags.isOn('hide-secret') && kind === 'Secret'
      ? withSource(path, '# HIDDEN: The Secret output has been suppressed')
      : withSource(path, text),
  );
  return {
    chart: storedChart(chart),
    config: isTrue(values) ? asJson(values) : undefined,
    manifest: shown.join(''),
    hooks,
  };
}

export function checkName(name: string): void {
  if (!isReleaseName(name))
    fail(`release name check failed: release name "${name}": ${name === '' ? 'no name provided' : NAME_RULE}`);
}

export function* installRelease(
  helm: Helm,
  name: string,
  reference: string,
  dryRun: DryRun,
  replaces = helm.flags.isOn('replace'),
): Run<Release> {
  const { flags } = helm;
  const loaded = yield* installableChart(helm, reference);
  const values = yield* userValues(helm);
  const version =
    dryRun === 'client' ? undefined : yield* during('cluster reachability check failed', reachCluster(helm));
  if (dryRun === 'none' && flags.isOn('hide-secret')) fail('hiding Kubernetes secrets requires a dry-run mode');
  checkName(name);
  const history = dryRun === 'none' ? yield* historyOf(helm, name) : [];
  const last = history.at(-1);
  if (last && !(replaces && (last.info.status === 'uninstalled' || last.info.status === 'failed')))
    fail('release name check failed: cannot reuse a name that is still in use');
  const chart = resolveSubcharts(loaded, values);
  const namespace = yield* helm.client.namespace();
  const facts = { name, namespace, revision: 1, isUpgrade: false };
  const renderNow = function* (): Run<Rendered> {
    return yield* render(helm, chart, values, facts, yield* capabilitiesOf(helm, version), dryRun !== 'client');
  };
  const isServerSide = flags.text('server-side') !== 'false';
  const labels = userLabels(helm);
  let rendered = yield* renderNow();
  let content = contentOf(helm, chart, values, rendered);
  // Helm installs the definitions before it renders. Here a chart that cannot be rendered leaves nothing behind.
  if (dryRun === 'none' && !flags.isOn('skip-crds') && (yield* installCrds(helm, chart, isServerSide))) {
    rendered = yield* renderNow();
    content = contentOf(helm, chart, values, rendered);
  }
  const now = timestamp(helm);
  const description = dryRun === 'none' ? 'Initial install underway' : 'Dry run complete';
  const release: Release = {
    name,
    info: { first_deployed: now, last_deployed: now, description, status: 'pending-install', notes: rendered.notes },
    ...content,
    version: (last?.version ?? 0) + 1,
    namespace,
    apply_method: isServerSide ? 'ssa' : 'csa',
    labels,
  };
  if (dryRun === 'client') return release;
  const objects = yield* ownObjects(helm, release, 'release');
  const adopted = yield* during('unable to continue with install', adoptable(helm, release, objects));
  if (dryRun === 'server') return release;
  if (flags.isOn('create-namespace')) yield* createNamespace(helm, namespace, isServerSide);
  if (last?.info.status === 'uninstalled') yield* updateRelease(helm, last, 'superseded', 'superseded by new release');
  yield* createRelease(helm, release, history);
  const problem = yield* problemOf(perform(helm, release, adopted, objects));
  if (problem === undefined) {
    yield* updateRelease(helm, release, 'deployed', flags.text('description') || 'Install complete');
    return release;
  }
  yield* updateRelease(helm, release, 'failed', `Release "${name}" failed: ${problem}`);
  if (!rollsBack(helm)) fail(problem);
  yield* during(
    `an error occurred while uninstalling the release. original install error: ${problem}`,
    uninstallRelease(helm, name),
  );
  return fail(`release ${name} failed, and has been uninstalled due to rollback-on-failure being set: ${problem}`);
}

function* perform(helm: Helm, release: Release, adopted: readonly Placed[], objects: readonly Placed[]): Run<void> {
  const isServerSide = release.apply_method === 'ssa';
  yield* during('failed pre-install', runHooks(helm, release, 'pre-install'));
  yield* adopted.length === 0
    ? createAll(helm, objects, isServerSide)
    : updateAll(helm, adopted, objects, isServerSide);
  yield* waitIfAsked(helm, objects);
  yield* during('failed post-install', runHooks(helm, release, 'post-install'));
}

/** Creates the definitions in `crds/` that the cluster lacks, and says whether there were any. They are never changed or deleted. */
function* installCrds(helm: Helm, chart: Chart, isServerSide: boolean): Run<boolean> {
  const missing: Placed[] = [];
  for (const [path, text] of crdsOf(chart))
    for (const one of yield* during(`failed to install CRD ${path.replace(/.*\/crds\//, 'crds/')}`, build(helm, text)))
      if ((yield* liveObject(helm, one)) === undefined) missing.push(one);
  yield* during('failed to install CRD', createAll(helm, missing, isServerSide));
  yield* waitFor(helm, missing, 'ready');
  return missing.length > 0;
}

function* createNamespace(helm: Helm, name: string, isServerSide: boolean): Run<void> {
  const [namespace] = yield* build(
    helm,
    JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } }),
  );
  if (namespace && (isServerSide || (yield* liveObject(helm, namespace)) === undefined))
    yield* createAll(helm, [namespace], isServerSide);
}
