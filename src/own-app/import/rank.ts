/**
 * Which of a repository's ways to deploy its author most likely means. This is only a suggestion: the page asks, and a
 * drill passes no threshold while a suggestion leaves workloads out.
 */

import { isDataRole, serverOfChart, softwareOfImage } from '../../model/apps/known-images.ts';
import type { ImportPlan, Repository } from '../../model/import/protocol.ts';
import { isWithin, YAML_NAME } from '../../model/import/repository-files.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { labelOf } from './build.ts';
import { declarationsIn } from './declared.ts';
import { type Group, groupOf, groupsOf, underUmbrella, wholesOf } from './groups.ts';
import { type Heading, isWorkload, skim } from './skim.ts';
import { ASIDE, type Candidate, DEVELOPMENT, isAside, NAMED, nameIn, placeOf, SPECIAL, type Survey } from './survey.ts';

export interface Ranked {
  readonly candidate: Candidate;
  /** The likeliest of those that begin with it. */
  readonly group: Group;
  readonly isLikely: boolean;
}

/** The short list has at most so many sources, and none that is so many points behind the first. */
const SHORT_LIST = { length: 8, points: 10 };

const NAMED_POINTS = 100;
/** Skaffold and Tilt deploy the app for work on it, which may differ from what its users run. A script may deploy only a part. */
const DECLARED_POINTS = { readme: 7, gitops: 6, helmfile: 5, development: 5, script: 2 };

const SURROUNDINGS = /^(monitoring|observability|logging|utils|tools)$/;
const INSTALL_FILE = /(^|[/_-])(install|installation|quick-?start|getting-started)\.ya?ml$/;
const IMAGE = /(?<=\bimage"?: *["']?)\w[^\s"',}]*/g;
const REMOVED_API = /^apiVersion: *["']?(extensions|apps)\/v1beta/m;

/** The likeliest first. */
export function ranked(repository: Repository, survey: Survey): Ranked[] {
  const { name, files, named = [], within = ['.'] } = repository;
  const { candidates } = survey;
  const stems = new Set(candidates.filter(({ workloads }) => workloads > 0).map(({ path }) => stemOf(path)));
  const declarations = declarationsIn(files).filter(({ by }) => within.some((folder) => isWithin(by, folder)));
  const declared = [...declarations.flatMap((one) => groupsOf(one, survey)), ...wholesOf(declarations, survey)];
  // A README begins with the main chart, and comes to agents and extras later.
  const firstInReadme = declared
    .flatMap(({ parts, declaration }) => (declaration?.tool === 'readme' ? parts : []))
    .find(({ candidate }) => candidate.workloads > 0)?.candidate;
  // A folder is often just called `helm-charts`.
  const [, title = name] = /^# (.*)/.exec(files['README.md'] ?? '') ?? [];
  const isNamesake = (word = ''): boolean =>
    [name, title].some((one) => `-${labelOf(one)}-`.includes(`-${word.toLowerCase()}-`));
  const isOnlyServers = ({ kind, workloadNames: [chart = ''], files: own }: Candidate): boolean =>
    kind === 'chart'
      ? serverOfChart(chart) !== undefined && !isNamesake(chart)
      : own.flatMap((file) => files[file]?.match(IMAGE) ?? []).every((one) => isDataRole(softwareOfImage(one)?.role));
  const scored = [...declared, ...candidates.map((one) => groupOf(one, candidates, repository))].map((group, place) => {
    const { parts, declaration } = group;
    const [{ candidate }] = parts as [Group['parts'][number]];
    const { kind, isBase, isDeclared, workloadNames } = candidate;
    const path = placeOf(candidate);
    const workloads = parts.reduce((sum, one) => sum + one.candidate.workloads, underUmbrella(candidate, candidates));
    const isPrerequisite =
      declaration?.tool === 'readme' && workloads > 0 && parts.every((one) => isOnlyServers(one.candidate));
    const isBesideApp = (isDeclared ? candidate.files : [path]).every((one) => ASIDE.test(one));
    // An operator creates the workloads of such an app.
    const isOperated =
      declaration?.tool === 'readme' &&
      kind === 'kustomization' &&
      candidate.files.some((file) => survey.headings.get(file)?.some((one) => isCustom(one) && isNamesake(one.kind)));
    const points: readonly (readonly [holds: unknown, points: number])[] = [
      [path === NAMED || named.includes(candidate.path), NAMED_POINTS],
      [true, 3 * Math.log2(1 + Math.min(workloads, 30)) - 0.3 * path.split('/').length],
      [workloads === 0 && !isOperated, -20],
      // One in a folder of its own is more likely to be about one service, or an example.
      [declaration && !ASIDE.test(declaration.by), declaration ? DECLARED_POINTS[declaration.tool] : 0],
      [kind === 'chart' && declaration?.tool === 'readme' && candidate === firstInReadme, 2],
      [isPrerequisite, -DECLARED_POINTS.readme],
      [
        declaration?.tool === 'script' &&
          declaration.by.endsWith('.sh') &&
          files['README.md']?.includes(declaration.by),
        3,
      ],
      [declaration?.tool === 'development' && declaration.by.includes('/'), -3],
      // It serves for the work on one service of many.
      [declaration?.tool === 'development' && candidates.some((one) => isMuchMore(one, candidate)), -4],
      [isBesideApp, -12],
      // Kubebuilder's layout, in which the variants build on the usual one.
      path === 'config/default'
        ? [true, 6]
        : [(isBase && declaration?.tool !== 'readme') || /(^|\/)(bases?|components)\//.test(path), -3],
      [kind === 'chart' && declared.some((one) => hasSubchart(one, candidate)), -4],
      [candidate.isAddOn && !isNamesake(workloadNames[0]), -3],
      [parts.length > 1, -1],
      [kind !== 'manifests', 1],
      [kind === 'chart' && isNamesake(workloadNames[0]), 4.5],
      [kind === 'chart' && !isNamesake(workloadNames[0]) && isNamesake(workloadNames[0]?.split('-')[0]), 1.5],
      [candidate.isDeprecated, -8],
      [/(^|[/_-])(prod|production)$/.test(path), 1.5],
      // Less than a base loses, because that may not work without an overlay.
      [DEVELOPMENT.test(path), -2],
      // As `install-with-tracing` is of `install`.
      [
        [...stemOf(candidate.path).matchAll(/[-_.](?=[^/]*$)/g)].some(({ index }) =>
          stems.has(candidate.path.slice(0, index)),
        ),
        -2,
      ],
      [SPECIAL.test(path), -4],
      [path.split('/').some((folder) => SURROUNDINGS.test(folder) && !isNamesake(folder)), -4],
      [INSTALL_FILE.test(path) && candidates.every((one) => one.kind === 'manifests' || isAside(one)), 2],
      [/(^|[/_-])(ee|enterprise|pro|ha)([/_.-]|$)/.test(path), -5],
      [/(^|[/_-])(aws|eks|gcp|gke|azure|aks)([/_.-]|$)/.test(path), -1],
      [candidate.files.some((file) => needsRemovedApi(files[file] as string, kind)), -4],
      // Removed versions are converted, except in a chart.
      [kind === 'chart' && candidate.files.some((file) => hasRemovedWorkload(files[file] as string)), -20],
      // Of files that differ in their version, the newest.
      [/\d\.\d/.test(path), place / 1e6],
    ];
    return { candidate, group, score: points.reduce((sum, [holds, some]) => sum + (holds ? some : 0), 0) };
  });
  scored.sort((a, b) => b.score - a.score);
  const least = (scored.find(({ score }) => score < NAMED_POINTS / 2)?.score ?? 0) - SHORT_LIST.points;
  const likely: Omit<Ranked, 'isLikely'>[] = [];
  const seen = new Set<string>();
  return scored.flatMap(({ score, ...one }) => {
    const { path } = one.candidate;
    if (seen.has(path)) return [];
    seen.add(path);
    const isPartOf = ({ candidate: { kind, files }, group }: (typeof likely)[number]): boolean =>
      group.parts.some(({ candidate }) => candidate.path === path) || (kind === 'manifests' && files.includes(path));
    const isLikely = likely.length < SHORT_LIST.length && score >= least && !likely.some(isPartOf);
    if (isLikely) likely.push(one);
    return { ...one, isLikely };
  });
}

/** A template may name a removed version only for old clusters. */
const needsRemovedApi = (file: string, kind: Candidate['kind']): boolean =>
  REMOVED_API.test(file) && !(kind === 'chart' && /\{\{-? *else\b.*\s+apiVersion:/.test(file));

const hasRemovedWorkload = (template: string): boolean =>
  template.split(/^---/m).some((one) => needsRemovedApi(one, 'chart') && skim(one).some(isWorkload)) &&
  !/^\{\{-? *if\b/.test(template);

const isCustom = ({ apiVersion }: Heading): boolean => /\..*(?<!k8s\.io)\//.test(apiVersion);

const hasSubchart = ({ parts }: Group, { workloadNames: [name = ''] }: Candidate): boolean =>
  parts.some(
    ({ candidate: { workloadNames, dependencies } }) => workloadNames[0] !== name && dependencies?.includes(name),
  );

const isMuchMore = (one: Candidate, other: Candidate): boolean =>
  other.isDeclared === true &&
  one.kind === 'manifests' &&
  one.workloads >= 2 * other.workloads &&
  other.files.every((file) => one.files.includes(file));

const stemOf = (path: string): string => path.replace(YAML_NAME, '');

/** The sources with workloads that the app, whose own have the `keys`, does not have. Examples and tests come last. */
export function restOf(
  all: readonly Ranked[],
  chosen: readonly Candidate[],
  keys: readonly string[],
): ImportPlan['rest'] {
  const built = keys.map((key) => splitKey(key).name);
  const known = new Set(chosen.flatMap(({ workloadNames }) => workloadNames));
  const hasChart = chosen.some(({ kind }) => kind === 'chart');
  const isRenamed = chosen.some(({ kind }) => kind !== 'manifests');
  const candidates = all.map(({ candidate }) => candidate).sort((a, b) => Number(isAside(a)) - Number(isAside(b)));
  const others = candidates.flatMap((candidate) => {
    const { kind, path, workloads, workloadNames, isBase, isDeclared } = candidate;
    if (workloads === 0 || isDeclared || (kind === 'chart' && isBase)) return [];
    // A release or an overlay puts something in front of the names.
    const isNew = (key: string): boolean =>
      !known.has(key) &&
      !key.includes('{{') &&
      !built.some((name) => name === nameIn(key) || (isRenamed && name.endsWith(`-${nameIn(key)}`)));
    const lacked = [...new Set(workloadNames)].filter(isNew);
    for (const key of lacked) known.add(key);
    return lacked.length > 0 ? { candidate, path, workloads: kind === 'chart' ? [] : lacked.map(nameIn) } : [];
  });
  if (keys.length === 0 || others.length === 0) return undefined;
  const sources = others.map(({ path, workloads }) => ({ path, workloads }));
  const count = others.flatMap(({ candidate, workloads }) => (isAside(candidate) ? [] : workloads)).length;
  const isDeclared = all.some(({ candidate, group }) => group.declaration && chosen.includes(candidate));
  return { sources, isMost: !hasChart && !isDeclared && count > Math.max(keys.length, 3) };
}
