/** Which sources are parts of one app. Alternatives, such as editions and overlays, are never deployed together. */
import { type Fields, fieldsAt } from '../../model/dump/dumped.ts';
import type { Repository } from '../../model/import/protocol.ts';
import { folderOf, isWithin, README_NAME } from '../shared/repository-files.ts';
import type { Declaration, Target } from './declared.ts';
import { areEditions } from './editions.ts';
import { type Candidate, isAside, NAMED, plain, type Survey } from './survey.ts';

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

/** More than these are a collection of apps, and not the services of one. */
const MOST_TOGETHER = { chart: 8, kustomization: 24, manifests: 24 };
/** Charts that only give values to a shared one are the services of one app. */
const MOST_WRAPPERS = 40;
/** A chart with so many workloads is an app by itself. */
const WHOLE_APP = 4;

function areAlternatives(a: Candidate, b: Candidate): boolean {
  if (a.kind !== 'chart' || b.kind !== 'chart') return a.workloadNames.some((name) => b.workloadNames.includes(name));
  return a.workloadNames[0] === b.workloadNames[0] || Math.min(a.workloads, b.workloads) >= WHOLE_APP;
}

/** The workloads of the repository's other charts, for a chart that puts several of them together. */
export function underUmbrella(
  { dependencies = [], workloadNames: [own] }: Candidate,
  all: readonly Candidate[],
): number {
  const counts = [...new Set(dependencies)]
    .filter((name) => name !== own)
    .flatMap((name) => all.find((one) => one.kind === 'chart' && one.workloadNames[0] === name)?.workloads || []);
  return counts.length > 1 ? counts.reduce((sum, count) => sum + count) : 0;
}

/** A candidate, and those that deploy the other services of the same app in the same way. */
export function groupOf(first: Candidate, all: readonly Candidate[], { files }: Repository): Group {
  const { kind, path } = first;
  const of = (some: readonly Candidate[]): Group => ({ parts: some.map((candidate) => ({ candidate, targets: [] })) });
  if (
    path === NAMED ||
    first.isBase ||
    first.isDeclared ||
    (kind === 'chart' && first.workloads === 0) ||
    isAside(first)
  )
    return of([first]);
  const isWholeBeside = (one: Candidate): boolean =>
    one.kind === 'chart' && one.workloads >= WHOLE_APP && folderOf(one.path) === folderOf(path);
  // Charts that are published, or beside a whole app, are installed one by one.
  const readme = (): string => files[Object.keys(files).find((one) => README_NAME.test(one)) ?? ''] ?? '';
  if (kind === 'chart' && !first.wraps)
    if (
      first.workloads + underUmbrella(first, all) >= WHOLE_APP ||
      all.some(isWholeBeside) ||
      /helm repo add|oci:\/\/|artifacthub/.test(readme())
    )
      return of([first]);
  const isBeside = (other: string): boolean =>
    kind !== 'manifests' && !/^(\.|config)$/.test(folderOf(path)) && folderOf(other) === folderOf(path);
  // The same overlay of another service is in the same folder, or at least as deep. What they share may be at the top.
  const isLike = (other: string, [own, its] = [path.split('/'), other.split('/')]): boolean =>
    own.at(-1) === its.at(-1) && (own[0] === its[0] || own.length === its.length || its.length === 1);
  const group = [first];
  for (const other of all) {
    if (other === first || other.kind !== kind || other.isBase || other.isDeclared || other.workloads === 0) continue;
    if (!(isLike(other.path) || isBeside(other.path)) || isAside(other)) continue;
    if (group.some((one) => areAlternatives(one, other))) continue;
    if (kind === 'chart' && group.some((one) => areEditions(one, other, files))) continue;
    if (group.push(other) > (first.wraps ? MOST_WRAPPERS : MOST_TOGETHER[kind])) return of([first]);
  }
  return of(group);
}

/**
 * What a declaration deploys. If it names alternatives, each is in a group of its own with the parts that they share.
 * Manifests that are not one of the candidates become a new one, which has the path of the declaring file.
 */
export function groupsOf(declaration: Declaration, { candidates, headings, namesIn }: Survey): Group[] {
  const { by, tool, targets } = declaration;
  const found = new Map<Candidate, Target[]>();
  const loose = new Map<string, Target>();
  const remote: Target[] = [];
  for (const target of targets) {
    const { path = '', chart } = target;
    const isIt = (one: Candidate): boolean => one.path === path && (one.kind !== 'manifests' || headings.has(path));
    const isItsChart = (one: Candidate): boolean => one.kind === 'chart' && one.workloadNames[0] === chart;
    const candidate = candidates.find(isIt) ?? candidates.find(isItsChart);
    const pattern = new RegExp(
      `^${path.replace(/[^\w/*-]/g, '\\$&').replace(/\*\*\/?|\*/g, (stars) => (stars === '*' ? '[^/]*' : '.*'))}$`,
    );
    const whole = candidates.find((one) => one.path === path)?.files;
    const files = whole ?? [...headings.keys()].filter((file) => pattern.test(file) || folderOf(file) === path);
    if (candidate && (candidate.kind !== 'manifests' || candidate.workloads > 2))
      found.set(candidate, [...(found.get(candidate) ?? []), target]);
    else if (chart && tool !== 'readme') remote.push(target);
    else if (!chart) for (const file of candidate?.files ?? files) loose.set(file, target);
  }
  const own = (path: string, files: readonly string[]): Candidate =>
    candidates.find((one) => one.kind === 'manifests' && String(one.files.toSorted()) === String(files.toSorted())) ?? {
      ...plain(path, files, namesIn),
      isDeclared: true,
      variants: [],
    };
  const placed = [...loose].flatMap(([file, target]) =>
    tool !== 'script' || namesIn([file]).length > 0 ? target : [],
  );
  // Manifests that name no namespace all get the same one.
  if (tool === 'script' && new Set(placed.map(({ namespace }) => namespace)).size > 1) return [];
  if (tool !== 'readme' && loose.size > 0) found.set(own(by, [...loose.keys()]), placed.slice(0, 1));
  if (tool === 'readme') {
    // A README seldom shows all the files of a folder.
    const main = [...loose.keys()].filter((file) => namesIn([file]).length > 0);
    const [around] = candidates
      .filter((one) => one.kind === 'manifests' && main.length > 0 && main.every((file) => one.files.includes(file)))
      .sort((a, b) => a.files.length - b.files.length);
    for (const target of new Set(loose.values())) {
      const files = [...loose.keys()].filter((file) => loose.get(file) === target);
      const isInside = around && files.every((file) => around.files.includes(file));
      found.set(isInside ? around : own(target.path as string, files), [target]);
    }
  }
  // A README may also show how to install one subchart alone.
  const isSubchart = (one: Candidate): boolean =>
    tool === 'readme' &&
    one.workloads > 0 &&
    [...found.keys()].some((other) => other !== one && other.dependencies?.includes(one.workloadNames[0] ?? ''));
  const parts = [...found]
    .filter(([one]) => !isSubchart(one))
    .map(([candidate, all]) => ({
      candidate,
      targets: tool === 'readme' ? all.slice(0, 1) : all,
    }));
  // A README that shows both a chart and manifests offers two ways to do the same.
  const excludes = ({ candidate: a }: DeclaredCandidate, { candidate: b }: DeclaredCandidate): boolean =>
    areAlternatives(a, b) || (tool === 'readme' && (a.kind !== b.kind ? a.workloads * b.workloads > 0 : isAside(b)));
  return parts.map((first) => {
    const kept = [first];
    for (const other of parts) if (!kept.some((one) => one === other || excludes(one, other))) kept.push(other);
    return { parts: kept, declaration, remote };
  });
}

/** The folders whose parts a README applies one after the other, under whichever headings. */
export function wholesOf(declarations: readonly Declaration[], { candidates, namesIn }: Survey): Group[] {
  const own = declarations.filter(({ tool }) => tool === 'readme');
  const targets = own.flatMap((one) => one.targets).filter(({ chart }) => chart === undefined);
  return candidates.flatMap((candidate) => {
    const isAbout = ({ path = '' }: Target, file: string): boolean => path !== '.' && isWithin(file, path);
    const files = candidate.files.filter((file) => targets.some((one) => isAbout(one, file)));
    const about = targets.filter((one) => files.some((file) => isAbout(one, file)));
    const isWhole = new Set(about.map(({ path }) => path)).size > 1 && namesIn(files).length * 2 > candidate.workloads;
    return candidate.kind === 'manifests' && isWhole
      ? { parts: [{ candidate, targets: about.slice(0, 1) }], declaration: own[0] }
      : [];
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
