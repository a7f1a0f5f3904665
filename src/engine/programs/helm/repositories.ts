import { indexAddress } from '../../../model/helm/chart-index.ts';
import { compareVersions, parseVersion, type Version } from '../../../model/helm/versions.ts';
import { statusLine, urlOf } from '../../os/shell/network.ts';
import { type Dict, isDict } from '../go-template/values.ts';
import type { Run } from '../laptop/program.ts';
import { isOutside, transfer } from '../laptop/programs/transfer.ts';
import { type Chart, loadArchive, loadPath } from './chart.ts';
import { BUILT_IN, builtInFile } from './charts/repository.ts';
import { standInChart } from './charts/stand-ins.ts';
import { readDict, toYaml } from './encoding.ts';
import { doing, during, fail } from './failure.ts';
import type { Helm } from './helm.ts';
import { cleanPath } from './paths.ts';
import { parseConstraint } from './semver.ts';

export interface Repository {
  readonly name: string;
  readonly url: string;
}

/** One version of a chart in a repository's index. */
export interface Entry {
  readonly version: string;
  readonly appVersion: string;
  readonly description: string;
  readonly keywords: readonly string[];
  readonly url: string;
}

export interface Index {
  /** By chart, newest first. */
  readonly entries: Readonly<Record<string, readonly Entry[]>>;
  /** The page has left out older versions (src/model/helm/chart-index.ts). */
  readonly partial: boolean;
}

export const OFFLINE_HINT = `Orrery's own charts need no network: helm repo add orrery ${BUILT_IN}`;

const bringIt = (reference: string): string =>
  `To use the chart here, run "helm pull ${reference}" on your own computer, and drop the .tgz file (or the chart's folder) on this page.\n${OFFLINE_HINT}`;

/** A file of the built-in repository, of a server in the model, or from the web by way of the browser. */
export function* fetchText(helm: Helm, address: string, reference?: string): Run<string> {
  const advice = reference === undefined ? '' : `\n${bringIt(reference)}`;
  if (address.startsWith('oci://'))
    fail(
      `${address} is in an OCI registry, and registries do not let web pages read from them.\n${bringIt(reference ?? address)}`,
    );
  const [plain = '', fragment] = address.split('#');
  const url =
    (/^https?:\/\//.test(plain) && urlOf(plain)) ||
    fail(`could not find protocol handler for: ${/^(\w+):/.exec(plain)?.[1] ?? ''}`);
  if (plain.startsWith(`${BUILT_IN}/`))
    return builtInFile(url.path.slice(1)) ?? fail(`failed to fetch ${plain} : 404 Not Found`);
  const path = url.path + (fragment !== undefined && isOutside(url) ? `#${fragment}` : '');
  const reply = yield* transfer(helm.invocation, {
    for: 'http',
    url: { ...url, path },
    request: { method: 'GET', path, headers: {} },
  });
  if ('status' in reply)
    return reply.status === 200 ? reply.text : fail(`failed to fetch ${plain} : ${statusLine(reply.status)}`);
  const why = isOutside(url)
    ? 'the server cannot be reached, does not let web pages read it (CORS), or sent too much.'
    : 'nothing in the model answers there. Numeric addresses and localhost never refer to your own computer.';
  return fail(`Get "${plain}": ${why}${advice}`);
}

const under = (base: string, path: string): string => {
  const [, origin = '', folder = ''] = /^(\w+:\/\/[^/]*)(.*)$/s.exec(base) ?? [];
  return /^\w+:\/\//.test(path) ? path : origin + cleanPath(path.startsWith('/') ? path : `/${folder}/${path}`);
};

/** With `chart`, all versions of that chart and perhaps no other. */
export function* fetchIndex(helm: Helm, url: string, chart?: string): Run<Index> {
  function* read(): Run<Index> {
    if (url.startsWith('oci://'))
      fail(`an OCI registry has no index, and does not let web pages read from it.\n${bringIt(`${url}/CHART`)}`);
    const text = yield* fetchText(helm, indexAddress(url, chart), `CHART --repo ${url}`);
    const { apiVersion, entries, partial } = readDict(text, 'repo.IndexFile');
    if (!apiVersion) fail(text.trim() === '' ? 'empty index.yaml file' : 'no API version specified');
    const charts = Object.entries(isDict(entries) ? entries : {}).map(([name, list]) => [name, entriesOf(list, url)]);
    return { entries: Object.fromEntries(charts), partial: partial === true };
  }
  return yield* during(`looks like "${url}" is not a valid chart repository or cannot be reached`, read());
}

function entriesOf(list: unknown, base: string): Entry[] {
  const entries = (Array.isArray(list) ? list : []).filter(isDict).flatMap((given: Dict): [Version, Entry][] => {
    const text = (field: string): string => String(given[field] ?? '');
    const version = parseVersion(text('version'));
    const [url] = [given.urls ?? []].flat();
    const keywords = [given.keywords ?? []].flat().map(String);
    const about = { appVersion: text('appVersion'), description: text('description'), keywords };
    return version && url ? [[version, { version: text('version'), ...about, url: under(base, String(url)) }]] : [];
  });
  return entries.sort(([a], [b]) => compareVersions(b, a)).map(([, entry]) => entry);
}

export const configPath = ({ flags, invocation: { env } }: Helm): string =>
  flags.text('repository-config') || env.HELM_REPOSITORY_CONFIG || `${env.HOME}/.config/helm/repositories.yaml`;

export const cachePath = ({ flags, invocation: { env } }: Helm): string =>
  flags.text('repository-cache') || env.HELM_REPOSITORY_CACHE || `${env.HOME}/.cache/helm/repository`;

export const indexPath = (helm: Helm, name: string): string => helm.path(`${cachePath(helm)}/${name}-index.json`);

export function repositoriesOf(helm: Helm): Repository[] {
  const path = helm.path(configPath(helm));
  const { repositories } = doing(`failed loading file: ${path}`, () => readDict(helm.disk.readFile(path) ?? ''));
  return [repositories]
    .flat()
    .filter(isDict)
    .map(({ name, url }) => ({ name: String(name), url: String(url) }));
}

export function saveRepositories(helm: Helm, repositories: readonly Repository[]): void {
  helm.write(configPath(helm), toYaml({ apiVersion: '', repositories }));
}

export function* refreshIndex(helm: Helm, { name, url }: Repository): Run<void> {
  helm.write(indexPath(helm, name), JSON.stringify(yield* fetchIndex(helm, url)));
}

export function cachedIndex(helm: Helm, { name }: Repository): Index {
  try {
    const { entries, partial } = JSON.parse(helm.disk.readFile(indexPath(helm, name)) ?? '') as Index;
    if (Object.values(entries).every(Array.isArray)) return { entries, partial };
  } catch {
    // It is missing, or somebody has edited it.
  }
  return fail(
    `no cached repo found. (try 'helm repo update'): open ${indexPath(helm, name)}: no such file or directory`,
  );
}

export const versionsIn = ({ entries }: Index, chart: string): readonly Entry[] =>
  (Object.hasOwn(entries, chart) && entries[chart]) || [];

/** Without a constraint, prereleases count only with `--devel`. */
export function versionFilter({ flags }: Helm, constraint: string): (entry: Entry) => boolean {
  const holds = parseConstraint(constraint || (flags.isOn('devel') ? '>=0.0.0-0' : '*'));
  return ({ version }) => [parseVersion(version)].some((parsed) => parsed !== undefined && holds(parsed));
}

/** The newest version that fits. A partial index may lack it, and then the repository is asked again. */
export function* findEntry(
  helm: Helm,
  url: string,
  index: Index,
  chart: string,
  constraint: string,
): Run<Entry | undefined> {
  const fits = versionFilter(helm, constraint);
  const known = versionsIn(index, chart);
  const found = known.find(fits);
  // Prereleases between those that the index has kept may fit too.
  const isSure = found !== undefined && (!constraint.includes('-') || found.version === constraint);
  return isSure || !index.partial || known.length === 0
    ? found
    : versionsIn(yield* fetchIndex(helm, url, chart), chart).find(fits);
}

/** The archive that `REPO/NAME`, a URL or `--repo` names. Source: pkg/downloader/chart_downloader.go of Helm */
export function* downloadChart(helm: Helm, reference: string): Run<string> {
  const version = helm.flags.text('version');
  const url = helm.flags.text('repo');
  const pinned = version && ` --version ${version}`;
  const standIn = standInChart(reference, version);
  if (standIn) {
    helm.sayOnce(`A web page cannot fetch ${reference}, so Orrery uses a shorter chart of its own, without values.\n`);
    return standIn;
  }
  if (/^\w+:\/\//.test(reference)) return yield* fetchText(helm, reference, reference + pinned);
  if (url !== '') {
    const entry = yield* findEntry(helm, url, yield* fetchIndex(helm, url, reference), reference, version);
    if (entry === undefined)
      fail(`chart "${reference}"${version && ` version "${version}"`} not found in ${url} repository`);
    return yield* fetchText(helm, entry.url, `${reference} --repo ${url}${pinned}`);
  }
  const [, name, chart = ''] = /^([^/]*)\/(.*)$/s.exec(reference) ?? [];
  if (name === undefined) fail(`non-absolute URLs should be in form of repo_name/path_to_chart, got: ${reference}`);
  const repository =
    repositoriesOf(helm).find((one) => one.name === name) ??
    fail(`repo ${name} not found${name === 'orrery' ? `\n${OFFLINE_HINT}` : ''}`);
  const index = cachedIndex(helm, repository);
  const why =
    versionsIn(index, chart).length === 0 ? 'no chart name found' : `no chart version found for ${chart}-${version}`;
  const entry = yield* findEntry(helm, repository.url, index, chart, version);
  if (entry === undefined)
    fail(`chart "${chart}" matching ${version} not found in ${name} index. (try 'helm repo update'): ${why}`);
  return yield* fetchText(helm, entry.url, `${chart} --repo ${repository.url} --version ${entry.version}`);
}

/** A path if there is one, and otherwise a chart of a repository. */
export function* locateChart(helm: Helm, reference: string): Run<Chart> {
  if (helm.flags.text('repo') === '') {
    if (helm.exists(reference)) return loadPath(helm.disk, helm.path(reference));
    if (/^[./]/.test(reference)) fail(`path "${reference}" not found`);
  }
  return loadArchive(yield* downloadChart(helm, reference), reference);
}
