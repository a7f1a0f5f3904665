import { isInRange } from '../../../../model/helm/version-ranges.ts';
import { goStructJson } from '../../../api/go-json.ts';
import { isDict } from '../../go-template/values.ts';
import type { Run } from '../../laptop/program.ts';
import { pack } from '../archive.ts';
import { type Chart, loadArchive, loadPath } from '../chart.ts';
import { readDict, toYaml } from '../encoding.ts';
import { during, fail } from '../failure.ts';
import { sha256Of } from '../functions/formats.ts';
import { type Helm, table } from '../helm.ts';
import type { Dependency } from '../metadata.ts';
import { timestamp } from '../release.ts';
import { cachedIndex, fetchIndex, fetchText, findEntry, type Repository, repositoriesOf } from '../repositories.ts';
import { refreshAll } from './repo.ts';

export const archiveName = ({ metadata }: Chart): string => `${metadata.name}-${metadata.version}.tgz`;

/** Source: pkg/action/dependency.go of Helm */
export function listDependencies(helm: Helm): void {
  const [folder = '.'] = helm.args;
  const { metadata, subcharts, raw } = loadPath(helm.disk, helm.path(folder));
  const rows = (metadata.dependencies ?? []).map(({ name, version = '', repository = '' }) => {
    const found = subcharts.find((one) => one.metadata.name === name);
    const state = !found
      ? 'missing'
      : !isInRange(version, found.metadata.version)
        ? 'wrong version'
        : raw.has(`charts/${archiveName(found)}`)
          ? 'ok'
          : 'unpacked';
    return [name, version, repository, state];
  });
  if (rows.length === 0)
    helm.out(`WARNING: no dependencies at ${folder === '.' ? '' : `${folder.replace(/^\.\/|\/$/g, '')}/`}charts\n`);
  else
    helm.out(`${table([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows], helm.flags.number('max-col-width'))}\n`);
}

const locked = ({ name, version, repository = '' }: Dependency): Dependency => ({
  name,
  ...(version && { version }),
  repository,
});

const digestOf = (wanted: readonly Dependency[], lock: readonly Dependency[]): string =>
  `sha256:${sha256Of(goStructJson([wanted.map((one) => ({ ...locked(one), ...one })), lock.map(locked)]))}`;

/** Fills `charts/`. With `isLocked`, the versions are those of Chart.lock if there is one. Source: pkg/downloader/manager.go of Helm */
export function* updateDependencies(helm: Helm, folder: string, isLocked = false): Run<void> {
  const root = helm.path(folder);
  if (helm.disk.list(root) === undefined)
    fail(
      helm.exists(folder)
        ? 'only unpacked charts can be updated'
        : `could not find ${folder}: no such file or directory`,
    );
  const { metadata, raw } = loadPath(helm.disk, root);
  const known = repositoriesOf(helm);
  const wanted = (metadata.dependencies ?? []).map((one) => withUrl(one, known));
  if (wanted.length === 0) return;
  const { dependencies: old, digest: oldDigest } = readDict(raw.get('Chart.lock') ?? '');
  const pinned = isLocked && Array.isArray(old) ? (old.filter(isDict) as unknown as Dependency[]) : undefined;
  if (pinned && digestOf(wanted, pinned) !== oldDigest)
    fail(
      "the lock file (Chart.lock) is out of sync with the dependencies file (Chart.yaml). Please update the dependencies with 'helm dependency update'",
    );
  const used = known.filter(({ url }) => wanted.some(({ repository }) => isSameUrl(url, repository)));
  if (used.length > 0 && !helm.flags.isOn('skip-refresh')) yield* refreshAll(helm, used);
  helm.out(`Saving ${wanted.length} charts\n`);
  const archives = new Map<string, string>();
  const lock: Dependency[] = [];
  for (const dependency of pinned ?? wanted) {
    const text = yield* archiveOf(helm, root, dependency, used);
    const chart = text === undefined ? undefined : loadArchive(text, dependency.name);
    if (chart) archives.set(archiveName(chart), text as string);
    lock.push(locked({ ...dependency, ...(chart && { version: chart.metadata.version }) }));
  }
  helm.out('Deleting outdated charts\n');
  const isOwn = (file: string): boolean =>
    wanted.some(({ name, repository }) => !repository && file.startsWith(`${name}-`));
  for (const file of helm.disk.list(`${root}/charts`) ?? [])
    if (file.endsWith('.tgz') && !isOwn(file)) helm.disk.remove(`${root}/charts/${file}`);
  for (const [file, text] of archives) helm.write(`${root}/charts/${file}`, text);
  const digest = digestOf(wanted, lock);
  if (digest !== oldDigest)
    helm.write(`${root}/Chart.lock`, toYaml({ dependencies: lock, digest, generated: timestamp(helm) }));
}

const isSameUrl = (a: string, b = ''): boolean => a.replace(/\/$/, '') === b.replace(/\/$/, '');

/** `@name` and `alias:name` stand for a repository that has been added. */
function withUrl(dependency: Dependency, known: readonly Repository[]): Dependency {
  const { repository = '' } = dependency;
  if (repository === '' || repository.includes('://')) return dependency;
  const found = known.find(({ name }) => repository === `@${name}` || repository === `alias:${name}`);
  return found
    ? { ...dependency, repository: found.url }
    : fail(`no repository definition for ${repository}. Please add them via 'helm repo add'`);
}

/** Undefined for a chart that is kept in `charts/` by hand. */
function* archiveOf(
  helm: Helm,
  root: string,
  { name, version = '', repository = '' }: Dependency,
  known: readonly Repository[],
): Run<string | undefined> {
  const noVersion = `can't get a valid version for 1 subchart(s): "${name}" (repository "${repository}", version "${version}"). Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml`;
  if (repository === '') {
    if (!helm.exists(`${root}/charts/${name}`)) fail(`directory ${root}/charts/${name} not found`);
    helm.out(`Dependency ${name} did not declare a repository. Assuming it exists in the charts directory\n`);
    return undefined;
  }
  if (repository.startsWith('file://')) {
    const path = repository.slice('file://'.length);
    const { metadata, raw } = loadPath(helm.disk, helm.path(path.startsWith('/') ? path : `${root}/${path}`));
    return isInRange(version, metadata.version) ? pack(metadata.name, raw) : fail(noVersion);
  }
  helm.out(`Downloading ${name} from repo ${repository}\n`);
  if (repository.startsWith('oci://')) return yield* fetchText(helm, `${repository}/${name}`);
  const added = known.find(({ url }) => isSameUrl(url, repository));
  const index = added ? cachedIndex(helm, added) : yield* fetchIndex(helm, repository, name);
  const entry = (yield* findEntry(helm, repository, index, name, version)) ?? fail(noVersion);
  return yield* during(
    `could not download ${entry.url}`,
    fetchText(helm, entry.url, `${name} --repo ${repository} --version ${entry.version}`),
  );
}
