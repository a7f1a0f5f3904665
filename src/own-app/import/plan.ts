/** From a repository and the user's choice to the acts that deploy it. */

import { createCluster, lineOfField, type SimulatedCluster } from '../../engine/cluster.ts';
import { isOperated } from '../../model/apps/operated.ts';
import type {
  ImportChoice,
  ImportPlan,
  Need,
  PlanRequest,
  Repository,
  Source,
  SourceLine,
} from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { isBeyondLimit, podExcessOf } from '../shared/pod-excess.ts';
import { COMPOSE_NAME, folderOf, isWithin, KUSTOMIZATION_NAME } from '../shared/repository-files.ts';
import { planWithAnswers } from './answers-file.ts';
import { servicesOfStandIns } from './app-calls.ts';
import { assumptionsOf, filesWithMissing } from './assumptions.ts';
import { type Build, isDeclined, newBuild } from './build.ts';
import { chosenOf, sourceOf, unreadOf } from './choose.ts';
import { dumpsIn, type FoundDump } from './cluster/find.ts';
import { planCopy } from './cluster/plan.ts';
import { expectedServers } from './expected-servers.ts';
import { shortageOf } from './fit.ts';
import { foundEntrances } from './found-entrances.ts';
import { notingGaps } from './gaps.ts';
import type { DeclaredCandidate } from './groups.ts';
import { entriesOfFile } from './manifests.ts';
import { namespaceThatIsCalled, namespaceThatLacks, usualNamespaceOf } from './namespace.ts';
import { placeFinder } from './need-places.ts';
import type { App } from './needs.ts';
import { requirePartsOfApps } from './parts-of-apps.ts';
import { ranked, restOf, sourceAt } from './rank.ts';
import { releasesOf } from './releases.ts';
import { standInsFor } from './remote-charts.ts';
import { builtOf, isHookJob, isLasting, placed } from './source-objects.ts';
import { type Built, stepsOf } from './steps.ts';
import { type Candidate, NAMED, type Survey, surveyOf } from './survey.ts';

export function planRequested(present: SimulatedCluster, { repository, choice, emptied }: PlanRequest): ImportPlan {
  requirePartsOfApps();
  return planImport(emptied ? createCluster(emptied) : present, repository, choice);
}

export const planImport = (cluster: SimulatedCluster, repository: Repository, choice: ImportChoice): ImportPlan =>
  planWithAnswers(repository, choice, (...answered) => planSources(cluster, ...answered));

type Plan = Omit<ImportPlan, 'answers'>;

function planSources(cluster: SimulatedCluster, repository: Repository, choice: ImportChoice): Plan {
  const offer = dumpsOffered(repository, choice);
  if (offer === undefined) return planApp(cluster, repository, choice);
  const { dump, rest, sources } = offer;
  return { ...(dump ? planCopy(repository, dump, cluster.options.version) : planApp(cluster, rest, choice)), sources };
}

export const isDumpChosen = (repository: Repository, choice: ImportChoice): boolean =>
  dumpsOffered(repository, choice)?.dump !== undefined;

interface DumpsOffered {
  /** The chosen one, unless the choice is an app. */
  readonly dump?: FoundDump;
  /** The repository without its dumps. */
  readonly rest: Repository;
  readonly sources: Source[];
}

function dumpsOffered(repository: Repository, choice: ImportChoice): DumpsOffered | undefined {
  const dumps = choice.redeploys ? [] : dumpsIn(repository);
  if (dumps.length === 0) return undefined;
  const isOther = (path: string): boolean => !dumps.some(({ texts }) => texts.has(path));
  const files = Object.fromEntries(Object.entries(repository.files).filter(([path]) => isOther(path)));
  const rest = { ...repository, files, named: dumps[0]?.path === NAMED ? [] : repository.named?.filter(isOther) };
  const apps = dumps[0]?.path === NAMED ? [] : ranked(rest, surveyOf(rest)).map(sourceOf);
  const sources: Source[] = [
    ...dumps.map(({ path }) => ({ kind: 'cluster', path, workloads: 0 }) as const),
    ...apps.filter(({ path }) => !dumps.some((one) => one.path === path)),
  ];
  const usual =
    sources.some(({ path, workloads }) => workloads > 0 && path !== NAMED) && dumps[0]?.path !== '.'
      ? undefined
      : dumps[0];
  const dump = choice.sources ? dumps.find(({ path }) => choice.sources?.includes(path)) : usual;
  return { dump, rest, sources };
}

function planApp(cluster: SimulatedCluster, repository: Repository, choice: ImportChoice): Plan {
  const survey = surveyOf(repository);
  const offered = ranked(repository, survey);
  const others = choice.sources?.filter((path) => !offered.some(({ candidate }) => candidate.path === path)) ?? [];
  const all = [...offered, ...others.flatMap((path) => sourceAt(path, repository, survey) ?? [])];
  const group = chosenOf(repository, all, choice.sources);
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
    rest: restOf(all, candidates, own),
  };
}

function planOf(
  cluster: SimulatedCluster,
  build: Build,
  survey: Survey,
  chosen: readonly DeclaredCandidate[],
  standIns: readonly DeclaredCandidate[],
): Omit<Plan, 'sources'> & { readonly betterNamespace?: string } {
  const { repository, choice, served, omissions, lacking } = build;
  const candidates = chosen.map(({ candidate }) => candidate);
  const targets = chosen.flatMap((one) => one.targets);
  const { set = [], components = [] } = choice;
  const read = candidates.filter(({ kind }) => kind !== 'chart').map((one) => builtOf(build, survey, one, components));
  const namespace = choice.namespace || (targets.find((one) => one.namespace)?.namespace ?? usualNamespaceOf(read));
  const { rendered, values, releaseName, optionalRoutes } = releasesOf(build, chosen, standIns, namespace);
  const appOf = (some: readonly Built[], usual = namespace): App => ({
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
  const excessive = built.flatMap(({ entries }) => entries).filter(({ object }) => isBeyondLimit(cluster, object));
  for (const { object, path, line, text } of excessive) {
    const place = line && text ? lineOfField({ value: object, line, text }, 'spec.replicas') : line;
    omissions.push({ why: 'too-many-pods', path, line: place, detail: `${object.kind} ${object.metadata.name}` });
  }
  const sources = candidates.map(({ path }) => path);
  const absent = omissions.filter(({ why }) => why === 'dependency');
  const standInServices = servicesOfStandIns(
    app,
    absent.flatMap(({ detail }) => detail ?? []),
    rendered.flatMap(({ release }) => release?.name ?? []),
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
  const placesOf = placeFinder(app, build);
  const origins = built.flatMap(({ entries }) => entries).map(({ path, file, line }) => ({ path: file ?? path, line }));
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
      .map(({ kind, names, referenced, creators }) => ({
        kind,
        names,
        referenced,
        creators,
        places: placesOf({ kind, names, referenced }),
        isAssumed: !isDeclined(choice, kind),
      })),
    origins: Object.fromEntries(app.objects.map((object, index) => [keyIn(object), origins[index] as SourceLine])),
    stale: assumptions.flatMap(({ stale = [] }) => stale),
    swaps: [...build.swaps.values()],
    shortage: shortageOf(app),
    podExcess: podExcessOf(cluster, app.objects.filter(isLasting)),
    steps: built.length === 0 || excessive.length > 0 ? [] : stepsOf(build, app, built, assumed, namespace, gaps),
    omissions: [...new Map(omissions.map((one) => [JSON.stringify(one), one])).values()],
  };
}
