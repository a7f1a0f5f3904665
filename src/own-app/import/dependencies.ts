/** Completes a chart as `helm dependency build` would, but from the repository and with stand-ins. */
import { goYaml } from '../../model/api/go-yaml.ts';
import { type Fields, listAt } from '../../model/api/unvalidated.ts';
import { isInRange } from '../../model/helm/version-ranges.ts';
import { ARCHIVE_NAME, baseNameOf, folderOf, isWithin, resolved } from '../shared/repository-files.ts';
import { type Build, isDeclined } from './build.ts';
import { standInChart, versionFor } from './stand-in-charts.ts';
import { fieldsOf } from './survey.ts';

type File = [path: string, text: string];

/** `tpl` makes a template of any file. */
const isTemplate = (path: string, text: string): boolean =>
  /templates\/|values\.yaml$/.test(path) || (!path.endsWith('.md') && text.includes('.Values.'));

/** The chart's files, and the names of the dependencies that the repository does not contain. */
export function completed(
  build: Build,
  folder: string,
  above: readonly string[] = [],
): { files: File[]; absent: string[] } {
  const { files } = build.repository;
  const own = Object.entries(files).filter(([path]) => isWithin(path, folder));
  const absent: string[] = [];
  if (ARCHIVE_NAME.test(folder)) return { files: own, absent };
  const dependencies = ['Chart.yaml', 'requirements.yaml'].flatMap((name) =>
    listAt(fieldsOf(files[resolved(folder, name)]), 'dependencies'),
  );
  const added = dependencies.flatMap((dependency): File[] => {
    const { name, version } = dependency;
    const place = resolved(folder, `charts/${name}`);
    const isPacked = (path: string): boolean =>
      path.startsWith(place) && /^-v?\d.*\.tgz$/.test(path.slice(place.length));
    const isUnpacked = ([path, text]: File): boolean =>
      /^charts\/[^/]*\/Chart\.yaml$/.test(folder === '.' ? path : path.slice(folder.length + 1)) &&
      fieldsOf(text).name === name;
    if (own.some((file) => isPacked(file[0]) || isUnpacked(file))) return [];
    const local = localFolderOf(build, folder, dependency, [...above, folder]);
    if (local !== undefined) {
      const inner = completed(build, local, [...above, folder]);
      absent.push(...inner.absent);
      const wanted = String(version);
      const found = String(fieldsOf(files[resolved(local, 'Chart.yaml')]).version);
      if (version && !isInRange(wanted, found))
        build.swaps.set(local, { name: String(name), wanted, found, path: local });
      // Helm would ignore the alias and the condition of a dependency whose version does not fit.
      const fitted = (text: string): string => goYaml({ ...fieldsOf(text), version: versionFor(version) });
      return inner.files
        .filter(([path]) => isWithin(local, folder) || !isWithin(path, folder))
        .map(([path, text]) => [
          `${place}/${local === '.' ? path : path.slice(local.length + 1)}`,
          version && path === resolved(local, 'Chart.yaml') ? fitted(text) : text,
        ]);
    }
    absent.push(String(name));
    if (isDeclined(build.choice, 'subcharts')) return [];
    const templates = own.flatMap(([path, text]) => (isTemplate(path, text) ? text : [])).join('\n');
    const standIn = standInChart(dependency, templates);
    build.lacking.helpers.push(...standIn.helpers);
    if (isDeclined(build.choice, 'helpers'))
      for (const file of ['_helpers', '_library']) delete standIn.files[`templates/${file}.tpl`];
    return Object.entries(standIn.files).map(([path, text]) => [`${place}/${path}`, text]);
  });
  return { files: [...own, ...added], absent };
}

/** Where its `file://` points, or else a chart of its name, which the repository publishes itself. */
function localFolderOf(
  { repository: { files }, lacking, choice }: Build,
  folder: string,
  { name, version, repository }: Fields,
  taken: readonly string[],
): string | undefined {
  const named = resolved(folder, String(repository).replace('file://', ''));
  if (Object.hasOwn(files, resolved(named, 'Chart.yaml')) && !taken.includes(named)) return named;
  const majorOf = (text: unknown): unknown => /\d+/.exec(String(text))?.[0];
  const found = Object.keys(files)
    .filter((path) => baseNameOf(path) === 'Chart.yaml' && !taken.includes(folderOf(path)))
    .sort((a, b) => a.length - b.length)
    .find((path) => {
      if (!files[path]?.includes(String(name))) return false;
      const other = fieldsOf(files[path]);
      // A repository may well have a `common` or a `redis` of its own beside Bitnami's.
      return (
        other.name === name && (!/bitnami/.test(String(repository)) || majorOf(other.version) === majorOf(version))
      );
    });
  if (found === undefined) return undefined;
  lacking.siblings.push(folderOf(found));
  return isDeclined(choice, 'siblings') ? undefined : folderOf(found);
}
