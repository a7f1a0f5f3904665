/** Finds the charts, kustomizations and folders of manifests in a repository. */

import { parseYaml } from '../../engine/cluster.ts';
import { type Fields, fieldsAt, listAt } from '../../model/api/unvalidated.ts';
import type { Repository, Source } from '../../model/import/protocol.ts';
import { groupBy } from '../../model/lists.ts';
import {
  ARCHIVE_NAME,
  baseNameOf,
  COMPOSE_NAME,
  folderOf,
  isWithin,
  KUSTOMIZATION_NAME,
  resolved,
  YAML_NAME,
} from '../shared/repository-files.ts';
import { type Heading, isWorkload, skim, textOf } from './skim.ts';

export interface Candidate extends Source {
  readonly kind: Exclude<Source['kind'], 'cluster'>;
  /** Its manifests, also those of a kustomization's bases. */
  readonly files: readonly string[];
  /** Two candidates that share one of these are alternatives. */
  readonly workloadNames: readonly string[];
  /** Another one builds on it. */
  readonly isBase?: boolean;
  /** It consists of the manifests that the file at its path names. */
  readonly isDeclared?: boolean;
  /** A chart that is deprecated, or whose workloads no cluster accepts any more. */
  readonly isObsolete?: boolean;
  /** The names of the charts that a chart depends on. */
  readonly dependencies?: readonly string[];
}

export interface Survey {
  readonly candidates: readonly Candidate[];
  /** By path, for every manifest outside the charts. */
  readonly headings: ReadonlyMap<string, readonly Heading[]>;
  readonly namesIn: NamesIn;
}

/** The path of the source that stands for the files which were named one by one. */
export const NAMED = '-';

/** Only the whole name of a folder counts. A source in one of these is offered, but is suggested last. */
export const ASIDE =
  /(^|\/)(tests?|testdata|e2e|examples?|samples?|docs?|hack|extras|contrib|third_party|ci|deprecated|legacy|openshift)(\/|$)/;

/** A source's path without the folders and files that are named after its workloads, which say nothing about its purpose. */
export function placeOf({ kind, path, workloadNames }: Candidate): string {
  const own = kind === 'chart' ? [] : workloadNames.map(nameIn);
  return path.replace(/[^/]+/g, (part) => (own.includes(part.replace(YAML_NAME, '')) ? '_' : part));
}

export const isAside = (candidate: Candidate): boolean => ASIDE.test(placeOf(candidate));

/** Of one of a candidate's `workloadNames`. */
export const nameIn = (key: string): string => key.replace(/^\w+\//, '');

/** The overlays that yield to an equally large one. */
export const DEVELOPMENT = /(^|\/)(dev|development|staging|local)(\/|$)/;

/** Tekton's kinds, which build an app. */
const OF_PIPELINE = /^(Pipeline|Task)(Run)?$/;

export const fieldsOf = (file = ''): Fields => fieldsAt(parseYaml(file).documents[0]?.value);
export const textsAt = (fields: Fields, ...names: readonly string[]): string[] =>
  names.flatMap((name) => [fields[name]].flat()).filter((one) => typeof one === 'string');

export function surveyOf({ files, named = [], within = ['.'] }: Repository): Survey {
  const paths = Object.keys(files).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const chartFolders = paths.filter((path) => baseNameOf(path) === 'Chart.yaml').map(folderOf);
  const inners = chartFolders.flatMap((chart) => ['templates', 'charts', 'crds'].map((name) => resolved(chart, name)));
  const outside = paths.filter(
    (path) =>
      !inners.some((inner) => isWithin(path, inner)) && !chartFolders.some((chart) => isFragment(files, path, chart)),
  );
  const headings = new Map<string, Heading[]>();
  const others: string[] = [];
  for (const path of outside) {
    const isYaml = (YAML_NAME.test(path) || named.includes(path)) && !ARCHIVE_NAME.test(path);
    if (!isYaml || KUSTOMIZATION_NAME.test(path) || /(^|\/)(Chart|requirements)\.yaml$/.test(path)) continue;
    const found = skim(files[path] as string);
    if (found.length > 0) headings.set(path, found);
    else others.push(path);
  }
  const namesIn = (some: readonly string[]): string[] =>
    some.flatMap((path) => (headings.get(path) ?? []).filter(isWorkload).map(({ kind, name }) => `${kind}/${name}`));
  const charts = [
    ...chartsIn(files, outside, others, named),
    ...named.filter((path) => ARCHIVE_NAME.test(path)).map((path) => archive(path, others)),
  ];
  const { kustomizations, used } = kustomizationsIn(files, outside, namesIn);
  const built = [...charts, ...kustomizations];
  const taken = outside.filter((path) => KUSTOMIZATION_NAME.test(path)).map(folderOf);
  // A folder stays whole when a kustomization from elsewhere takes only some of its workloads.
  const resources = new Set(kustomizations.flatMap((one) => one.files));
  const partly = new Set(
    [...headings.keys()].filter((path) => !used.has(path) && namesIn([path]).length > 0).map(folderOf),
  );
  const isShared = (path: string): boolean =>
    resources.has(path) && partly.has(folderOf(path)) && !taken.includes(folderOf(path));
  const loose = [...headings.keys()].filter((path) => (!used.has(path) || isShared(path)) && !named.includes(path));
  const folders = manifestsIn('.', loose, { headings, namesIn, taken: [...taken, ...chartFolders] }).found;
  // Beside a chart, a file that is no manifest has values. Otherwise the parser is to say what is wrong with it.
  const given = named.filter((path) => headings.has(path) || charts.length === 0);
  const offered = [...built, ...folders].filter(
    ({ path }) => named.includes(path) || within.some((folder) => isWithin(path, folder)),
  );
  return { candidates: [...(given.length > 0 ? [plain(NAMED, given, namesIn)] : []), ...offered], headings, namesIn };
}

/** Some charts keep the texts of their objects in `files/`, and render them with `tpl`. */
const isFragment = (files: Repository['files'], path: string, chart: string): boolean =>
  path.includes('files/') && isWithin(path, resolved(chart, 'files')) && files[path]?.includes('{{') === true;

type NamesIn = (files: readonly string[]) => string[];

export function plain(path: string, files: readonly string[], namesIn: NamesIn): Candidate {
  const workloadNames = namesIn(files);
  return { kind: 'manifests', path, files, workloadNames, workloads: new Set(workloadNames).size };
}

const archive = (path: string, values: readonly string[]): Candidate => ({
  kind: 'chart',
  path,
  values,
  files: [],
  workloadNames: [path],
  workloads: 1,
});

/** Removed versions are converted, except in a chart. Under a condition, one may be there only for old clusters. */
function needsRemovedApi(template: string): boolean {
  const at = template.search(/^apiVersion: *["']?(extensions|apps)\/v1beta/m);
  return at >= 0 && !/\{\{-? *if\b/.test(template.slice(0, at));
}

function chartsIn(
  files: Repository['files'],
  outside: readonly string[],
  others: readonly string[],
  named: readonly string[],
): Candidate[] {
  const all = outside
    .filter((path) => baseNameOf(path) === 'Chart.yaml')
    .map((path) => ({ folder: folderOf(path), metadata: fieldsOf(files[path]) }));
  const basesOf = ({ folder, metadata }: (typeof all)[number]): string[] =>
    listAt(metadata, 'dependencies')
      .map(({ repository }) => resolved(folder, String(repository).replace('file://', '')))
      .filter((path) => all.some((other) => other.folder === path));
  // A chart stands by itself although a demo or a deprecated chart builds on it.
  const current = all.filter(({ folder, metadata }) => !ASIDE.test(folder) && metadata.deprecated !== true);
  const bases = current.flatMap(basesOf);
  const needed = current.flatMap(({ metadata }) =>
    listAt(metadata, 'dependencies').flatMap(({ name }) => (name === metadata.name ? [] : name)),
  );
  const isOfAnother = (path: string, own: string): boolean =>
    all.some(({ folder }) => folder !== own && folder !== '.' && isWithin(path, folder));
  return all
    .filter(({ metadata }) => metadata.type !== 'library')
    .map(({ folder, metadata }) => {
      const templates = Object.keys(files).filter(
        (path) => isWithin(path, folder) && (/(^|\/)templates\//.test(path) || isFragment(files, path, folder)),
      );
      const count = templates
        .flatMap((path) => (files[path] as string).split(/^---/m))
        .filter((text) => /^kind: *"?(Deployment|\w+Set|CronJob)/m.test(text));
      // A subchart may get its workload from a shared template.
      const subcharts = Object.keys(files).filter(
        (path) => baseNameOf(path) === 'Chart.yaml' && isWithin(path, resolved(folder, 'charts')),
      );
      const mayBorrow = listAt(metadata, 'dependencies').length > 0;
      const isValues = (path: string): boolean =>
        path !== resolved(folder, 'values.yaml') &&
        !/\.json$|_test\.ya?ml$|(^|\/)\./.test(path) &&
        !COMPOSE_NAME.test(path) &&
        (/values/i.test(path) || (folder !== '.' && isWithin(path, folder)) || /(^|\/)(env\w*|ci)\//.test(path)) &&
        !isOfAnother(path, folder);
      return {
        kind: 'chart',
        path: folder,
        files: templates,
        isBase: bases.includes(folder) || needed.includes(metadata.name),
        workloads: Math.max(count.length, subcharts.length, mayBorrow ? 1 : 0),
        workloadNames: [String(metadata.name)],
        dependencies: listAt(metadata, 'dependencies').map(({ name }) => String(name)),
        isObsolete: metadata.deprecated === true || count.some(needsRemovedApi),
        values: others.filter((path) => named.includes(path) || isValues(path)),
      };
    });
}

function kustomizationsIn(
  files: Repository['files'],
  outside: readonly string[],
  namesIn: NamesIn,
): { kustomizations: Candidate[]; used: ReadonlySet<string> } {
  const all = new Map(
    outside.filter((path) => KUSTOMIZATION_NAME.test(path)).map((path) => [folderOf(path), fieldsOf(files[path])]),
  );
  // Patches and the settings of transformers look like manifests, too.
  const used = new Set(
    outside
      .filter((path) => KUSTOMIZATION_NAME.test(path))
      .flatMap((path) =>
        (textOf(files[path] as string).match(/[\w./-]+/g) ?? [])
          .map((word) => resolved(folderOf(path), word))
          .filter((file) => ASIDE.test(file) || !ASIDE.test(path)),
      ),
  );
  const entriesOf = (folder: string): string[] =>
    textsAt(all.get(folder) ?? {}, 'resources', 'bases', 'components').map((entry) => resolved(folder, entry));
  const reachedFrom = (folder: string): string[] => {
    const reached = new Set([folder]);
    for (const one of reached) for (const entry of entriesOf(one)) reached.add(entry);
    return [...reached];
  };
  const isComponent = (folder: string): boolean => all.get(folder)?.kind === 'Component';
  const folders = [...all.keys()];
  // Operator SDK builds its catalogue's bundle in config/manifests.
  const bases = new Set(
    folders.filter((folder) => !ASIDE.test(folder) && folder !== 'config/manifests').flatMap(entriesOf),
  );
  const kustomizations = folders
    .filter((folder) => !isComponent(folder))
    .map((folder): Candidate => {
      const reached = reachedFrom(folder);
      const near = folder.replace(/(^|\/)(overlays\/[^/]*|base)$/, '') || '.';
      const components = folders.filter((one) => isComponent(one) && isWithin(one, near) && !reached.includes(one));
      const own = reached.filter((path) => Object.hasOwn(files, path));
      return { ...plain(folder, own, namesIn), kind: 'kustomization', isBase: bases.has(folder), components };
    });
  return { kustomizations, used };
}

interface Context extends Omit<Survey, 'candidates'> {
  /** The folders of charts and kustomizations. */
  readonly taken: readonly string[];
}

/**
 * A folder is one source together with the folders in it, unless it holds alternatives. Those are told by workloads of
 * the same name. `whole` has the files of a folder that is one source.
 */
function manifestsIn(
  folder: string,
  files: readonly string[],
  context: Context,
): { found: Candidate[]; whole?: readonly string[] } {
  const { headings, namesIn, taken } = context;
  const own = files.filter((path) => folderOf(path) === folder);
  const deeper = files.filter((one) => folderOf(one) !== folder);
  const below = groupBy(deeper, (path) => path.slice(0, path.indexOf('/', folder === '.' ? 0 : folder.length + 1)));
  const inners = [...below].map(([inner, some]) => ({ inner, ...manifestsIn(inner, some, context) }));
  const found = inners.flatMap((inner) => inner.found);
  const single = own.map((path) => plain(path, [path], namesIn));
  const keysIn = (path: string): string[] => [
    ...new Set(
      headings
        .get(path)
        ?.filter(isWorkload)
        .map((one) => JSON.stringify(one)),
    ),
  ];
  const keys = own.flatMap(keysIn);
  const count = new Set(keys).size;
  // Several files that each have all of the folder's workloads are editions of one app.
  const hasEditions = count > 0 && own.filter((path) => keysIn(path).length === count).length > 1;
  if (taken.includes(folder) || hasEditions) return { found: [...single, ...found] };
  const isOfApp = (inner: string): boolean =>
    !isAside(plain(baseNameOf(inner), below.get(inner) ?? [], namesIn)) &&
    !below.get(inner)?.every((path) => headings.get(path)?.some(({ kind }) => OF_PIPELINE.test(kind)));
  const parts = [own, ...inners.filter(({ inner }) => isOfApp(inner)).map(({ whole }) => whole)];
  const names = parts.flatMap((part) => [...new Set(namesIn(part ?? []))]);
  const isWhole =
    !parts.includes(undefined) && new Set(names).size === names.length && !taken.some((one) => isWithin(one, folder));
  const whole = isWhole ? parts.flatMap((part) => part ?? []) : undefined;
  const isOffered = own.length > 0 || (isWhole && parts.filter((part) => part?.length).length > 1);
  // A file with a whole app in it is offered by itself too, and so is every file if two define the same workload.
  const bundles = own.filter(
    (path) => count < keys.length || ((whole ?? own).length > 1 && namesIn([path]).length > 2),
  );
  const offered = [
    ...(isOffered ? [plain(folder, whole ?? own, namesIn)] : []),
    ...bundles.map((path) => plain(path, [path], namesIn)),
  ];
  return { found: [...offered, ...found], whole };
}
