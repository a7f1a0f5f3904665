/**
 * The order in which a repository's ways to deploy are offered. The first is only a suggestion: the page asks, and a
 * drill passes no threshold while a suggestion leaves a source out.
 */

import type { ImportPlan, Repository } from '../../model/import/protocol.ts';
import { groupBy } from '../../model/lists.ts';
import { splitKey } from '../../model/objects/keys.ts';
import { DEPLOY_SCRIPT_NAME, isWithin } from '../shared/repository-files.ts';
import { declarationsIn } from './declared.ts';
import { type Group, groupsOf } from './groups.ts';
import { ASIDE, type Candidate, DEVELOPMENT, isAside, NAMED, nameIn, placeOf, type Survey } from './survey.ts';

export interface Ranked {
  readonly candidate: Candidate;
  /** The first of those that begin with it. */
  readonly group: Group;
}

export function ranked(repository: Repository, survey: Survey): Ranked[] {
  const { files, within = ['.'] } = repository;
  const { candidates } = survey;
  const declarations = declarationsIn(files).filter(
    ({ by }) => !ASIDE.test(by) && within.some((folder) => isWithin(by, folder)),
  );
  const groups = [
    ...declarations.flatMap((one) => groupsOf(one, survey)),
    ...candidates.map((candidate): Group => ({ parts: [{ candidate, targets: [] }] })),
  ];
  const sorted = groups
    .map((group) => ({ group, candidate: group.parts[0]?.candidate as Candidate }))
    .map((source) => ({ source, keys: sortKeysOf(source, repository, survey) }))
    .sort((a, b) => a.keys.map((key, i) => key - (b.keys[i] ?? 0)).find(Boolean) ?? 0);
  return [...groupBy(sorted, ({ source }) => source.candidate.path).values()].map(([{ source }]) => source);
}

/** The user may also name what is not offered: a file that deploys manifests, a manifest, a folder or a pattern. */
export function sourceAt(path: string, { files }: Repository, survey: Survey): Ranked | undefined {
  const part = [...declarationsIn(files).filter(({ by }) => by === path), { by: path, targets: [{ path }] }]
    .flatMap((one) => groupsOf(one, survey))
    .flatMap(({ parts }) => parts)
    .find(({ candidate }) => candidate.kind === 'manifests');
  if (part === undefined) return undefined;
  const candidate = { ...part.candidate, path };
  return { candidate, group: { parts: [{ ...part, candidate }] } };
}

/** The rules that docs/engineers/import.md states. The first in which two sources differ decides, for the lower key. */
function sortKeysOf({ candidate, group }: Ranked, { named = [] }: Repository, { candidates }: Survey): number[] {
  const by = group.declaration?.by;
  const workloads = group.parts.reduce((sum, one) => sum + workloadsOf(one.candidate, candidates), 0);
  const prefer = (holds: boolean): number => (holds ? 0 : 1);
  return [
    prefer(candidate.path === NAMED || named.includes(candidate.path)),
    prefer(workloads > 0),
    prefer(!candidate.isObsolete),
    prefer(!(candidate.isDeclared ? candidate.files.every((path) => ASIDE.test(path)) : isAside(candidate))),
    prefer(by !== undefined && !by.includes('/') && !DEPLOY_SCRIPT_NAME.test(by)),
    prefer(!candidate.isBase),
    -workloads,
    prefer(by !== undefined),
    prefer(!DEVELOPMENT.test(placeOf(candidate))),
    prefer(candidate.kind !== 'manifests'),
    candidate.path.split('/').length,
  ];
}

/** With those of the repository's charts on which it depends. */
const workloadsOf = (source: Candidate, all: readonly Candidate[]): number =>
  all
    .filter(
      (one) => one !== source && one.kind === 'chart' && source.dependencies?.includes(one.workloadNames[0] ?? ''),
    )
    .reduce((sum, one) => sum + one.workloads, source.workloads);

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
