/**
 * The order in which a repository's ways to deploy are offered. The first is only a suggestion: the page asks, and a
 * drill passes no threshold while a suggestion leaves workloads out.
 */

import { isDataRole, softwareOfImage } from '../../model/apps/known-images.ts';
import { groupedBy } from '../../model/grouped.ts';
import type { ImportPlan, Repository } from '../../model/import/protocol.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { isWithin } from '../shared/repository-files.ts';
import { type Declaration, declarationsIn } from './declared.ts';
import { IMAGE } from './editions.ts';
import { type Group, groupOf, groupsOf, underUmbrella, wholesOf } from './groups.ts';
import type { Heading } from './skim.ts';
import { ASIDE, type Candidate, DEVELOPMENT, isAside, NAMED, nameIn, placeOf, SPECIAL, type Survey } from './survey.ts';

export interface Ranked {
  readonly candidate: Candidate;
  /** The first of those that begin with it. */
  readonly group: Group;
}

/** What users run comes before what is deployed for work on the app. */
const TOOLS: readonly (Declaration['tool'] | undefined)[] = [
  'readme',
  'gitops',
  'helmfile',
  'development',
  'script',
  undefined,
];

export function ranked(repository: Repository, survey: Survey): Ranked[] {
  const { files, within = ['.'] } = repository;
  const { candidates } = survey;
  const declarations = declarationsIn(files).filter(({ by }) => within.some((folder) => isWithin(by, folder)));
  const groups = [
    ...declarations.flatMap((one) => groupsOf(one, survey)),
    ...wholesOf(declarations, survey),
    ...candidates.map((one) => groupOf(one, candidates, repository)),
  ];
  const sorted = groups
    .map((group) => ({ group, candidate: group.parts[0]?.candidate as Candidate }))
    .map((source) => ({ source, keys: sortKeysOf(source, repository, survey) }))
    .sort((a, b) => a.keys.map((key, i) => key - (b.keys[i] ?? 0)).find(Boolean) ?? 0);
  return [...groupedBy(sorted, ({ source }) => source.candidate.path).values()].map(([{ source }]) => source);
}

/** The rules that docs/engineers/import.md states. The first in which two sources differ decides, for the lower key. */
function sortKeysOf(
  source: Ranked,
  { files, named = [] }: Repository,
  { candidates: all, headings }: Survey,
): number[] {
  const { candidate, group } = source;
  const place = placeOf(candidate);
  const workloads = group.parts.reduce((sum, one) => sum + one.candidate.workloads, underUmbrella(candidate, all));
  const tool = declaresApp(source, files, all) ? group.declaration?.tool : undefined;
  // An operator may create the workloads.
  const isOperated =
    tool === 'readme' &&
    candidate.kind === 'kustomization' &&
    candidate.files.some((path) => headings.get(path)?.some(isCustom));
  const prefer = (holds: boolean): number => (holds ? 0 : 1);
  return [
    prefer(candidate.path === NAMED || named.includes(candidate.path)),
    prefer(workloads > 0 || isOperated),
    prefer(!candidate.isObsolete),
    prefer(!(candidate.isDeclared ? candidate.files : [place]).every((path) => ASIDE.test(path))),
    TOOLS.indexOf(tool),
    prefer(!candidate.isBase),
    prefer(!DEVELOPMENT.test(place) && !SPECIAL.test(place)),
    -workloads,
    group.parts.length,
    prefer(candidate.kind !== 'manifests'),
    place.length,
  ];
}

/** A repository also says how to deploy an example, the databases alone, or one service of many. */
function declaresApp(
  { candidate, group: { declaration, parts } }: Ranked,
  files: Repository['files'],
  all: readonly Candidate[],
): boolean {
  if (declaration === undefined || ASIDE.test(declaration.by)) return false;
  if (declaration.tool === 'development' && declaration.by.includes('/')) return false;
  const running = parts.filter((one) => one.candidate.workloads > 0);
  if (running.length > 0 && running.every((one) => hasOnlyDataServers(one.candidate, files))) return false;
  return declaration.tool === 'readme' || parts.length > 1 || !all.some((other) => isLesserPartOf(candidate, other));
}

function hasOnlyDataServers(candidate: Candidate, files: Repository['files']): boolean {
  const images = candidate.files.flatMap((path) => files[path]?.match(IMAGE) ?? []);
  return images.length >= candidate.workloads && images.every((one) => isDataRole(softwareOfImage(one)?.role));
}

const isCustom = ({ apiVersion }: Heading): boolean => /\..*(?<!k8s\.io)\//.test(apiVersion);

const isLesserPartOf = (part: Candidate, whole: Candidate): boolean =>
  whole.kind === 'manifests' &&
  part.workloads <= whole.workloads - part.workloads &&
  part.files.every((file) => whole.files.includes(file));

/** The sources with workloads that the app does not have. Examples and tests come last. */
export function restOf(
  all: readonly Ranked[],
  chosen: readonly Candidate[],
  { workloads: keys, chosen: { release } }: Pick<ImportPlan, 'workloads' | 'chosen'>,
): ImportPlan['rest'] {
  const built = keys.map((key) => splitKey(key).name);
  const known = new Set(chosen.flatMap(({ workloadNames }) => workloadNames));
  const candidates = all.map(({ candidate }) => candidate).sort((a, b) => Number(isAside(a)) - Number(isAside(b)));
  const others = candidates.flatMap((candidate) => {
    const { kind, path, workloads, workloadNames, isBase, isDeclared } = candidate;
    if (workloads === 0 || isDeclared || (kind === 'chart' && isBase)) return [];
    const isNew = (key: string): boolean =>
      !known.has(key) &&
      !key.includes('{{') &&
      !built.some((name) => name === nameIn(key) || name === `${release}-${nameIn(key)}`);
    const lacked = [...new Set(workloadNames)].filter(isNew);
    for (const key of lacked) known.add(key);
    return lacked.length > 0 ? { path, workloads: kind === 'chart' ? [] : lacked.map(nameIn) } : [];
  });
  return keys.length > 0 && others.length > 0 ? others : undefined;
}
