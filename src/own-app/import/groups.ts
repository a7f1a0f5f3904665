/** The sources that a file of the repository deploys together. Any others are combined only by the user. */
import { type Fields, fieldsAt } from '../../model/api/unvalidated.ts';
import { DEPLOY_SCRIPT_NAME, folderOf } from '../shared/repository-files.ts';
import type { Declaration, Target } from './declared.ts';
import { type Candidate, plain, type Survey } from './survey.ts';

export interface DeclaredCandidate {
  readonly candidate: Candidate;
  /** How it is declared. A chart may have several releases. */
  readonly targets: readonly Target[];
}

export interface Group {
  readonly parts: readonly DeclaredCandidate[];
  readonly declaration?: Declaration;
  /** The charts from registries that belong to it. */
  readonly remote?: readonly Target[];
}

const areAlternatives = ({ candidate: a }: DeclaredCandidate, { candidate: b }: DeclaredCandidate): boolean =>
  a.workloadNames.some((name) => b.workloadNames.includes(name));

/**
 * What a declaration deploys. If it names alternatives, each is in a group of its own with the parts that they share.
 * Manifests that are not one of the candidates become a new one, which has the path of the declaring file.
 */
export function groupsOf(declaration: Declaration, { candidates, headings, namesIn }: Survey): Group[] {
  const { by, targets } = declaration;
  const found = new Map<Candidate, Target[]>();
  const loose = new Map<string, Target>();
  const remote: Target[] = [];
  for (const target of targets) {
    const { path = '', chart } = target;
    const isIt = (one: Candidate): boolean => one.path === path && one.kind !== 'manifests';
    const isItsChart = (one: Candidate): boolean => one.kind === 'chart' && one.workloadNames[0] === chart;
    const candidate = candidates.find(isIt) ?? candidates.find(isItsChart);
    const pattern = new RegExp(
      `^${path.replace(/[^\w/*-]/g, '\\$&').replace(/\*\*\/?|\*/g, (stars) => (stars === '*' ? '[^/]*' : '.*'))}$`,
    );
    const whole = candidates.find((one) => one.path === path)?.files;
    const files = whole ?? [...headings.keys()].filter((file) => pattern.test(file) || folderOf(file) === path);
    if (candidate) found.set(candidate, [...(found.get(candidate) ?? []), target]);
    else if (chart) remote.push(target);
    else for (const file of files) loose.set(file, target);
  }
  const placed = [...loose].flatMap(([file, target]) => (namesIn([file]).length > 0 ? target : []));
  // Manifests that name no namespace all get the same one.
  if (DEPLOY_SCRIPT_NAME.test(by) && new Set(placed.map(({ namespace }) => namespace)).size > 1) return [];
  if (loose.size > 0) {
    const files = [...loose.keys()];
    const same = candidates.find(
      (one) => one.kind === 'manifests' && String(one.files.toSorted()) === String(files.toSorted()),
    );
    found.set(same ?? { ...plain(by, files, namesIn), isDeclared: true }, placed.slice(0, 1));
  }
  const parts = [...found].map(([candidate, targets]) => ({ candidate, targets }));
  return parts.map((first) => {
    const kept = [first];
    for (const other of parts) if (!kept.some((one) => one === other || areAlternatives(one, other))) kept.push(other);
    return { parts: kept, declaration, remote };
  });
}

/** As for Helm's `--set-json`, so that they are merged with the values files. */
export const settingsOf = (values: Fields = {}, above = ''): string[] =>
  Object.entries(values).flatMap(([key, value]) => {
    const path = above + key.replace(/[.,=[\\]/g, '\\$&');
    return Object.keys(fieldsAt(value)).length > 0
      ? settingsOf(fieldsAt(value), `${path}.`)
      : `${path}=${JSON.stringify(value)}`;
  });
