/** The sources that are offered, and those that a choice stands for. */

import type { Omission, Repository, Source } from '../../model/import/protocol.ts';
import { distinct } from '../../model/lists.ts';
import { countOf, isJobKey } from '../../model/objects/workload-count.ts';
import { folderOf, isWithin, NOT_DEPLOYED, YAML_NAME } from '../shared/repository-files.ts';
import type { Target } from './declared.ts';
import type { DeclaredCandidate, Group } from './groups.ts';
import type { Ranked } from './rank.ts';
import { ASIDE, type Candidate, isAside, NAMED } from './survey.ts';

/** By default, what was named together with the first source of the folders beside it. */
export function chosenOf(repository: Repository, all: readonly Ranked[], paths?: readonly string[]): Group {
  const { named = [] } = repository;
  const isNamed = ({ candidate: { path } }: Ranked): boolean => path === NAMED || named.includes(path);
  const firstOf = ({ group }: Ranked): DeclaredCandidate[] => group.parts.slice(0, 1);
  const usual = all.find((one) => !isNamed(one))?.group ?? { parts: [] };
  const turnOf = ({ targets }: DeclaredCandidate): number =>
    usual.declaration?.targets.indexOf(targets[0] as Target) ?? 0;
  const parts = [...all.filter(isNamed).flatMap(firstOf), ...usual.parts.toSorted((a, b) => turnOf(a) - turnOf(b))];
  if (paths === undefined || String(paths) === String(parts.map(({ candidate }) => candidate.path)))
    return { ...usual, parts };
  return { parts: paths.flatMap((path) => all.filter(({ candidate }) => candidate.path === path)).flatMap(firstOf) };
}

export const sourceOf = ({
  candidate: { kind, path, workloads, values, components, files, isDeclared, workloadNames },
}: Ranked): Source => ({
  kind,
  path,
  workloads,
  ...(isDeclared && !path.includes('*') && !files.some((file) => isWithin(file, path)) && { isDeclared }),
  ...(workloadNames.some(isJobKey) && { jobs: countOf(distinct(workloadNames)).jobs }),
  ...(values && { values }),
  ...(components && { components }),
});

/** Without the files of tools, and without those of tests and examples unless these are what is deployed. */
export const unreadOf = ({ unread = [] }: Repository, chosen: readonly Candidate[]): Omission[] =>
  unread
    .filter(({ path, why }) => why !== 'unreadable' || YAML_NAME.test(path) || !NOT_DEPLOYED.test(path))
    .filter(({ path }) => !ASIDE.test(folderOf(path)) || chosen.some((one) => isAside(one) || isBeside(path, one)));

const isBeside = (path: string, { files }: Candidate): boolean =>
  files.some((file) => folderOf(file) === folderOf(path));
