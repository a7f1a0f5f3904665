/** From a repository and the user's choice to the acts that deploy it. */

import { createCluster, type SimulatedCluster } from '../../engine/cluster.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { CHART_POLICIES, CHART_VALUES } from '../../model/apps/chart-values.ts';
import { isOperated } from '../../model/apps/operated.ts';
import { podExcessOf } from '../../model/apps/pod-excess.ts';
import { CHART_LIMIT, type ReplicaLimit } from '../../model/apps/replica-limits.ts';
import { groupedBy } from '../../model/grouped.ts';
import { isAssumed } from '../../model/import/assumed.ts';
import {
  type ImportChoice,
  type ImportPlan,
  type Need,
  type Omission,
  type PlanRequest,
  RELEASE_NAME,
  type Repository,
  type Source,
} from '../../model/import/protocol.ts';
import {
  baseNameOf,
  COMPOSE_NAME,
  folderOf,
  isWithin,
  KUSTOMIZATION_NAME,
  NOT_DEPLOYED,
  resolved,
  YAML_NAME,
} from '../../model/import/repository-files.ts';
import { keyIn, keyOf } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { countOf, isJobKey } from '../../model/objects/workload-count.ts';
import type { Act } from '../../model/protocol/act.ts';
import { annotating } from '../../model/protocol/annotating.ts';
import { workDone } from '../../model/work.ts';
import { servicesOfStandIns } from './app-calls.ts';
import { type Build, type Entry, isDeclined, labelOf, newBuild } from './build.ts';
import { calledSources } from './called-sources.ts';
import { renderWithAny } from './chart.ts';
import type { ChartOptions } from './chart-options.ts';
import { dumpsIn } from './cluster/find.ts';
import { planCopy } from './cluster/plan.ts';
import { namespaceInReadme, type Target } from './declared.ts';
import { expectedServers } from './expected-servers.ts';
import { shortageOf } from './fit.ts';
import { foundCalls } from './found-calls.ts';
import { foundEntrances } from './found-entrances.ts';
import { notingGaps } from './gaps.ts';
import { type DeclaredCandidate, type Group, settingsOf } from './groups.ts';
import { entriesOfKustomization } from './kustomization.ts';
import { lookalikesOf } from './lookalikes.ts';
import { entriesOfFile, withoutDumps, withoutTestHooks } from './manifests.ts';
import { namespaceThatIsCalled, namespaceThatLacks, usualNamespaceOf } from './namespace.ts';
import * as needs from './needs.ts';
import { gateways, ingressController, metrics } from './needs-add-ons.ts';
import { configuration } from './needs-configuration.ts';
import { missingKeys } from './needs-keys.ts';
import { undeclaredPorts } from './needs-ports.ts';
import { claims, storageClasses, volumes } from './needs-storage.ts';
import { inCurrentVersions } from './old-versions.ts';
import { requirePartsOfApps } from './parts-of-apps.ts';
import { type Ranked, ranked, restOf } from './rank.ts';
import { standInsFor } from './remote-charts.ts';
import { scripts } from './scripts.ts';
import { isWorkload } from './skim.ts';
import { type Built, stepsOf } from './steps.ts';
import { ASIDE, type Candidate, fieldsOf, isAside, NAMED, type Survey, surveyOf } from './survey.ts';
import { afterTooling } from './tooling.ts';

const { distinct } = needs;

/** Once its charts have taken so much work, an import no longer tries their values out. */
const MOST_WORK_FOR_OPTIONS = 3_000_000;

export function planRequested(present: SimulatedCluster, { repository, choice, emptied }: PlanRequest): ImportPlan {
  requirePartsOfApps();
  return planImport(emptied ? createCluster(emptied) : present, repository, choice);
}

export function planImport(cluster: SimulatedCluster, repository: Repository, choice: ImportChoice): ImportPlan {
  const dumps = choice.redeploys ? [] : dumpsIn(repository);
  if (dumps.length === 0) return planApp(cluster, repository, choice);
  const isOther = (path: string): boolean => !dumps.some(({ texts }) => texts.has(path));
  const files = Object.fromEntries(Object.entries(repository.files).filter(([path]) => isOther(path)));
  const rest = { ...repository, files, named: dumps[0]?.path === NAMED ? [] : repository.named?.filter(isOther) };
  const apps = dumps[0]?.path === NAMED ? [] : ranked(rest, surveyOf(rest)).map(sourceOf);
  const sources: Source[] = [
    ...dumps.map(({ path }) => ({ kind: 'cluster', path, workloads: 0, isLikely: true }) as const),
    ...apps.filter(({ path }) => !dumps.some((one) => one.path === path)),
  ];
  const usual =
    sources.some(({ path, workloads }) => workloads > 0 && path !== NAMED) && dumps[0]?.path !== '.'
      ? undefined
      : dumps[0];
  const dump = choice.sources ? dumps.find(({ path }) => choice.sources?.includes(path)) : usual;
  return { ...(dump ? planCopy(repository, dump) : planApp(cluster, rest, choice)), sources };
}

function planApp(cluster: SimulatedCluster, repository: Repository, choice: ImportChoice): ImportPlan {
  const survey = surveyOf(repository);
  const all = ranked(repository, survey);
  const group = chosenOf(cluster, repository, all, choice.sources);
  const candidates = group.parts.map(({ candidate }) => candidate);
  const by = group.declaration?.by ?? '';
  const { remote = [] } = group;
  const standIns = standInsFor(remote);
  const parts = isDeclined(choice, 'subcharts') ? [] : standIns.parts;
  const lacked = remote.filter((one) => !parts.some(({ targets }) => targets.includes(one)));
  const subcharts = standIns.parts.flatMap(({ targets }) => targets[0]?.chart ?? []);
  const build = newBuild(cluster, { ...repository, files: { ...repository.files, ...standIns.files } }, choice);
  build.lacking.subcharts.push(...subcharts);
  build.omissions.push(
    ...unreadOf(repository, candidates),
    ...lacked.map(({ chart }) => ({ why: 'remote' as const, path: by, detail: chart })),
  );
  const { betterNamespace, ...own } = planOf(cluster, build, survey, group.parts, parts);
  if (betterNamespace) {
    const plan = planApp(cluster, repository, { ...choice, namespace: betterNamespace });
    return { ...plan, omissions: [...plan.omissions, { why: 'namespace', path: '', detail: betterNamespace }] };
  }
  const taken = new Set(candidates.flatMap(({ files }) => files));
  const bases = [...build.used.keys()]
    .filter((file) => KUSTOMIZATION_NAME.test(file))
    .map(folderOf)
    .filter((path) => !own.chosen.sources.includes(path));
  const isIncluded = ({ kind, path, files }: Candidate): boolean =>
    (kind === 'kustomization' && bases.includes(path)) ||
    (kind === 'manifests' && files.every((file) => taken.has(file))) ||
    (kind === 'kustomization' && files.length > 0 && files.every((file) => taken.has(file) && isWithin(file, path)));
  return {
    ...own,
    ...(by && { declaredBy: by }),
    sources: all.map((one) => ({ ...sourceOf(one), ...(isIncluded(one.candidate) && { isIncluded: true }) })),
    rest: restOf(all, candidates, own.workloads),
  };
}

/** Without the files of tools, and without those of tests and examples unless these are what is deployed. */
const unreadOf = ({ unread = [] }: Repository, chosen: readonly Candidate[]): Omission[] =>
  unread
    .filter(({ path, why }) => why !== 'unreadable' || YAML_NAME.test(path) || !NOT_DEPLOYED.test(path))
    .filter(({ path }) => !ASIDE.test(folderOf(path)) || chosen.some((one) => isAside(one) || isBeside(path, one)));

const isBeside = (path: string, { files }: Candidate): boolean =>
  files.some((file) => folderOf(file) === folderOf(path));

const sourceOf = ({
  candidate: { kind, path, workloads, values, components, files, isDeclared, workloadNames },
  isLikely,
}: Ranked): Source => ({
  kind,
  path,
  workloads,
  isLikely,
  ...(isDeclared && !path.includes('*') && !files.some((file) => isWithin(file, path)) && { isDeclared }),
  ...(workloadNames.some(isJobKey) && { jobs: countOf(distinct(workloadNames)).jobs }),
  ...(values && { values }),
  ...(components && { components }),
});

/** By default, what was named together with the likeliest source of the folders beside it, and what that calls. */
function chosenOf(
  cluster: SimulatedCluster,
  repository: Repository,
  all: readonly Ranked[],
  paths?: readonly string[],
): Group {
  const { named = [] } = repository;
  const isNamed = ({ candidate: { path } }: Ranked): boolean => path === NAMED || named.includes(path);
  const firstOf = ({ group }: Ranked): DeclaredCandidate[] => group.parts.slice(0, 1);
  const usual = all.find((one) => !isNamed(one))?.group ?? { parts: [] };
  const turnOf = ({ targets }: DeclaredCandidate): number =>
    usual.declaration?.targets.indexOf(targets[0] as Target) ?? 0;
  const parts = [...all.filter(isNamed).flatMap(firstOf), ...usual.parts.toSorted((a, b) => turnOf(a) - turnOf(b))];
  const candidateOf = ({ candidate }: { candidate: Candidate }): Candidate => candidate;
  const called = calledSources(cluster, repository, parts.map(candidateOf), all.map(candidateOf));
  parts.push(...all.filter(({ candidate }) => called.includes(candidate)).flatMap(firstOf));
  if (paths === undefined || String(paths) === String(parts.map(({ candidate }) => candidate.path)))
    return { ...usual, parts };
  return { parts: paths.flatMap((path) => all.filter(({ candidate }) => candidate.path === path)).flatMap(firstOf) };
}

function planOf(
  cluster: SimulatedCluster,
  build: Build,
  survey: Survey,
  chosen: readonly DeclaredCandidate[],
  standIns: readonly DeclaredCandidate[],
): Omit<ImportPlan, 'sources'> & { readonly betterNamespace?: string } {
  const { repository, choice, served, omissions, lacking } = build;
  const candidates = chosen.map(({ candidate }) => candidate);
  const offered = candidates.flatMap((one) => one.values ?? []);
  const named = offered.filter((path) => repository.named?.includes(path));
  const targets = chosen.flatMap((one) => one.targets);
  // A README's `-f values.yaml` means a file that the reader is to write.
  const declaredIn = ({ valuesFiles = [] }: Target): string[] =>
    valuesFiles.filter(
      (path) =>
        Object.hasOwn(repository.files, path) && !candidates.some((one) => path === resolved(one.path, 'values.yaml')),
    );
  const declared = targets.flatMap(declaredIn);
  const values = [...(choice.values ?? distinct([...declared, ...named]))];
  const { set = [], components = [] } = choice;
  const read = candidates.filter(({ kind }) => kind !== 'chart').map((one) => builtOf(build, survey, one, components));
  const [documented] = candidates.flatMap(({ kind, path, workloadNames: [name = ''] }) =>
    kind === 'chart' && candidates.length === 1 ? (namespaceInReadme(repository.files, path, name) ?? []) : [],
  );
  const namespace =
    choice.namespace || (targets.find((one) => one.namespace)?.namespace ?? documented ?? usualNamespaceOf(read));
  const optionalRoutes: KubernetesObject[] = [];
  const charts = chosen.filter(({ candidate }) => candidate.kind === 'chart');
  const only = charts.length === 1 && (charts[0]?.targets.length ?? 0) <= 1 ? charts[0]?.candidate : undefined;
  let releaseName = '';
  const until = workDone() + MOST_WORK_FOR_OPTIONS;
  const rendered = [...standIns, ...chosen]
    .filter(({ candidate }) => candidate.kind === 'chart')
    .flatMap(({ candidate, targets }) =>
      (targets.length > 0 ? targets : [{}]).map((target: Target): Built => {
        const { path } = candidate;
        const own = target.release ?? fieldsOf(repository.files[resolved(path, 'Chart.yaml')]).name;
        const usual = labelOf(String(own ?? baseNameOf(path).replace(/(-v?\d.*)?\.t(ar\.)?gz$/i, '')));
        const name = candidate === only && RELEASE_NAME.test(choice.release ?? '') ? String(choice.release) : usual;
        if (candidate === only) releaseName = name;
        const isFor = (file: string): boolean =>
          declared.includes(file)
            ? declaredIn(target).includes(file)
            : candidate.values?.includes(file) || !offered.includes(file);
        const place = choice.namespace || (target.namespace ?? namespace);
        const release = {
          path,
          name,
          set,
          namespace: place,
          values: values.filter(isFor),
          declared: settingsOf(target.values),
        };
        const spare = choice.values === undefined && release.values.length === 0 ? candidate.values : [];
        const { objects, words, added, limits, options } = renderWithAny(build, release, spare);
        values.push(...added);
        const entries = placed(objects, served, place).map((object) => ({ object, path }));
        omissions.push(...repeatedIn(entries));
        const { routes, workloads } = options(until);
        optionalRoutes.push(...placed(routes, served, place));
        const lastActs = [...noting(workloads, place), ...notingLimits(limits, entries)];
        return {
          candidate,
          entries: withoutTestHooks(build, entries),
          words,
          release: { name, namespace: place },
          lastActs,
        };
      }),
    );
  const appOf = (some: readonly Built[], usual = namespace): needs.App => ({
    cluster,
    served,
    chartSecrets: build.chartSecrets,
    objects: placed(
      some.flatMap(({ entries }) => entries.map(({ object }) => object)),
      served,
      usual,
    ),
  });
  const bare = appOf([...read, ...rendered]);
  const elsewhere = filesWithMissing(bare, survey, build, namespace);
  const added = isDeclined(choice, 'file') ? [] : elsewhere;
  const extras = added.map((path) => {
    const candidate: Candidate = { kind: 'manifests', path, files: [path], workloads: 0, workloadNames: [] };
    return { candidate, entries: entriesOfFile(build, path) };
  });
  const built = [...extras, ...read, ...rendered].filter(({ entries }) => entries.length > 0);
  const app = appOf(built);
  const sources = candidates.map(({ path }) => path);
  const absent = omissions.filter(({ why }) => why === 'dependency');
  const standInServices = servicesOfStandIns(
    app,
    absent.flatMap(({ detail }) => detail ?? []),
    optionalRoutes,
  );
  const whole = { ...app, objects: [...app.objects, ...standInServices.objects] };
  const deployed = isDeclined(choice, 'subcharts') ? app : whole;
  const assumptions = [...assumptionsOf(app, build), foundEntrances(deployed, repository, sources, optionalRoutes)];
  lacking.subcharts.push(...standInServices.names);
  for (const one of absent)
    if (deployed === whole && standInServices.names.includes(one.detail ?? ''))
      omissions.splice(omissions.indexOf(one), 1);
  const found: Omit<Need, 'isAssumed'>[] = [
    ...(['siblings', 'subcharts', 'helpers', 'values', 'versions', 'kubeVersion', 'tooling'] as const).map((kind) => ({
      kind,
      names: distinct(lacking[kind]),
    })),
    { kind: 'file', names: elsewhere },
    ...assumptions,
  ];
  if (candidates.length === 0)
    for (const path of Object.keys(repository.files))
      if (COMPOSE_NAME.test(path)) omissions.push({ why: 'compose', path });
  const assumed = [...assumptions, standInServices].filter(({ kind }) => !isDeclined(choice, kind));
  const gaps = notingGaps(app, app.objects.filter(isLasting), omissions);
  const isOpen = !choice.namespace && (namespace === 'default' || !targets.some((one) => one.namespace));
  if (isOpen && namespace !== 'default' && namespaceThatLacks(appOf(read, 'default')) === namespace)
    omissions.push({ why: 'namespace', path: '', detail: namespace });
  return {
    betterNamespace: isOpen
      ? ((namespace === 'default' ? namespaceThatLacks(bare) : undefined) ?? namespaceThatIsCalled(bare, read))
      : undefined,
    chosen: { sources, values, set, components, release: releaseName, namespace, variables: build.variables.values },
    objects: app.objects.length + standInServices.objects.length,
    hookJobs: distinct(app.objects.filter(isHookJob).map(keyIn)).length,
    manifests: candidates.every(({ kind }) => kind === 'manifests') ? candidates.flatMap(({ files }) => files) : [],
    namespaces: distinct(app.objects.flatMap(({ metadata }) => metadata.namespace ?? [])),
    workloads: distinct(whole.objects.filter(isLasting).map(keyIn)),
    operated: distinct(app.objects.filter(isOperated).map(({ kind, metadata }) => `${kind} ${metadata.name}`)),
    expected: expectedServers(whole, repository, sources),
    needs: found
      .filter(({ names }) => names.length > 0)
      .map(({ kind, names, creators }) => ({ kind, names, creators, isAssumed: !isDeclined(choice, kind) })),
    swaps: [...build.swaps.values()],
    lookalikes: lookalikesOf(app, [...assumptions, standInServices]),
    shortage: shortageOf(app),
    podExcess: podExcessOf(cluster, app.objects.filter(isLasting)),
    steps: built.length === 0 ? [] : stepsOf(build, app, built, assumed, namespace, gaps),
    omissions: [...new Map(omissions.map((one) => [JSON.stringify(one), one])).values()],
  };
}

/** The values of a stand-in say nothing about those of the real chart. */
const noting = (workloads: ChartOptions['workloads'], usual: string): Act[] =>
  workloads
    .filter(({ workload }) => !isAssumed(workload))
    .map(({ workload: { kind, metadata }, values, policies }) =>
      annotating(keyOf(kind, metadata.namespace || usual, metadata.name), {
        [CHART_VALUES]: Object.entries(values)
          .map((pair) => pair.join('='))
          .join(),
        ...(policies && {
          [CHART_POLICIES]: JSON.stringify(policies.map((one) => ({ ...one, metadata: { name: one.metadata.name } }))),
        }),
      }),
    );

const notingLimits = (limits: readonly ReplicaLimit[], entries: readonly Entry[]): Act[] =>
  [...new Map(limits)]
    .filter(([key]) => entries.some(({ object }) => keyIn(object) === key && isLasting(object) && !isAssumed(object)))
    .map(([key, message]) => annotating(key, { [CHART_LIMIT]: message }));

/** Helm may delete a hook as soon as it has run. Some charts make hooks of Deployments, only to start them later. */
function isLasting(object: KubernetesObject): boolean {
  const { 'helm.sh/hook': hook, 'helm.sh/hook-delete-policy': policy } = object.metadata.annotations ?? {};
  const stays = !/^(Job|Pod)$/.test(object.kind) && !/hook-succeeded/.test(`${policy}`);
  return podTemplateOf(object) !== undefined && (hook === undefined || stays);
}

const isHookJob = ({ kind, metadata }: KubernetesObject): boolean =>
  kind === 'Job' && metadata.annotations?.['helm.sh/hook'] !== undefined;

function builtOf(build: Build, { headings }: Survey, candidate: Candidate, components: readonly string[]): Built {
  const { kind, path, files } = candidate;
  if (kind === 'kustomization') {
    const own = components.filter((one) => candidate.components?.includes(one));
    const entries = inCurrentVersions(build, entriesOfKustomization(build, path, own));
    return { candidate, components: own, entries: afterTooling(build, withoutTestHooks(build, entries)) };
  }
  const folders = new Set(path === NAMED || files[0] === path ? [] : files.map(folderOf));
  for (const other of Object.keys(build.repository.files))
    if (
      folders.has(folderOf(other)) &&
      folderOf(other) !== '.' &&
      YAML_NAME.test(other) &&
      !headings.has(other) &&
      !KUSTOMIZATION_NAME.test(other)
    )
      build.omissions.push({ why: 'other', path: other });
  for (const [other, detail] of candidate.variants ?? []) build.omissions.push({ why: 'variant', path: other, detail });
  const entries = withoutDumps(
    build,
    files.flatMap((file) => entriesOfFile(build, file)),
  );
  const kept = withoutTestHooks(build, inCurrentVersions(build, entries));
  return { candidate, entries: path === NAMED ? kept : withoutDuplicates(build.omissions, afterTooling(build, kept)) };
}

/** Helm deletes a hook before it creates the next one of that name. */
function repeatedIn(entries: readonly Entry[]): Omission[] {
  const lasting = entries.filter(({ object }) => !object.metadata.annotations?.['helm.sh/hook'] && !isAssumed(object));
  return [...groupedBy(lasting, idOf).values()].flatMap(([{ object, path }, ...others]) =>
    others.some((one) => JSON.stringify(one.object) !== JSON.stringify(object))
      ? { why: 'rendered-twice', path, detail: `${object.kind} ${object.metadata.name}` }
      : [],
  );
}

const idOf = ({ object }: Entry): string => `${object.apiVersion} ${keyIn(object)}`;

/** Of two objects with one name the later counts, as it does after `kubectl apply`. */
function withoutDuplicates(omissions: Omission[], entries: readonly Entry[]): Entry[] {
  const last = new Map(entries.map((entry) => [idOf(entry), entry]));
  return entries.filter((entry) => {
    const { object, path, line } = entry;
    const later = last.get(idOf(entry)) as Entry;
    if (later === entry || !object.metadata.name) return true;
    if (JSON.stringify(later.object) !== JSON.stringify(object))
      omissions.push({ why: 'duplicate', path, line, detail: later.line ? `${later.path}:${later.line}` : later.path });
    return false;
  });
}

/** Each with the namespace that it gets, or without one if its kind has none. */
function placed(objects: readonly KubernetesObject[], served: Build['served'], usual: string): KubernetesObject[] {
  const scopes = new Map(
    objects
      .filter(({ kind }) => kind === 'CustomResourceDefinition')
      .map((one) => Object(Object(one).spec))
      .map(({ names, scope }) => [names?.kind, scope !== 'Cluster']),
  );
  return objects.map((object) => {
    const { apiVersion, kind, metadata } = object;
    const isNamespaced = served.get(`${apiVersion}/${kind}`) ?? scopes.get(kind) ?? !needs.isClusterScoped(kind);
    const namespace = isNamespaced ? String(metadata.namespace || usual) : undefined;
    return { ...object, metadata: { ...metadata, namespace } };
  });
}

/** Files elsewhere in the repository that have what the app lacks, and no workloads. */
function filesWithMissing(app: needs.App, { headings }: Survey, { used }: Build, usual: string): string[] {
  const spare = [...headings]
    .filter(([path, some]) => !used.has(path) && !some.some(isWorkload))
    .sort(([a], [b]) => a.split('/').length - b.split('/').length);
  const lacked = ['Secret', 'ConfigMap', 'ServiceAccount'].flatMap((kind) => needs.missing(app, kind));
  const groups = distinct(needs.undefinedObjects(app).map(({ apiVersion }) => apiVersion.split('/')[0]));
  const firstWith = new Map<string, string>();
  for (const [path, some] of spare)
    for (const { kind, name, namespace } of some) {
      const isWanted =
        kind === 'CustomResourceDefinition'
          ? groups.includes(name.replace(/^[^.]*\./, ''))
          : lacked.some((one) => one.kind === kind && one.name === name && one.namespace === (namespace || usual));
      if (isWanted && !firstWith.has(`${kind}/${name}`)) firstWith.set(`${kind}/${name}`, path);
    }
  return distinct([...firstWith.values()]);
}

const assumptionsOf = (app: needs.App, { repository, choice }: Build): needs.Assumption[] =>
  [
    needs.definitions(app),
    configuration(app, 'Secret'),
    configuration(app, 'ConfigMap'),
    ...[missingKeys, needs.accounts, needs.priorities, storageClasses, claims, volumes].map((find) => find(app)),
    ...[ingressController, gateways, metrics, needs.nodeLabels, needs.images, scripts].map((find) => find(app)),
    undeclaredPorts(app, isDeclined(choice, 'images') ? [] : needs.images(app).objects),
    ...foundCalls(app, repository),
  ].filter(({ names }) => names.length > 0);
