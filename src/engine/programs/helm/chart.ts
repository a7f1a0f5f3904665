import { spendWork } from '../../../model/work.ts';
import type { FileSystem } from '../../os/shell/file-system.ts';
import { unpacked } from '../../os/shell/tools/archives.ts';
import { type Dict, isDict } from '../go-template/values.ts';
import { type Allowance, type Files, gunzip, isGzip, MAX_UNPACKED, untar } from './archive.ts';
import { asDict, bytesOf, readDict, readDocuments, sourceOf } from './encoding.ts';
import { doing, fail } from './failure.ts';
import { checkMetadata, type Metadata, readMetadata } from './metadata.ts';
import { baseOf, cleanPath, globMatcher } from './paths.ts';

/** Source: pkg/chart/v2/loader of Helm */
export interface Chart {
  readonly metadata: Metadata;
  readonly values: Dict;
  /** All of its files, those of its subcharts included. */
  readonly raw: Files;
  readonly subcharts: readonly Chart[];
}

const MAX_FILE = 5 * 1024 * 1024;
const MAX_NESTING = 16;
const SPECIAL = /^(Chart\.(yaml|lock)|values\.(yaml|schema\.json)|templates\/.*|charts\/.*)$/s;

export const templatesOf = ({ raw }: Chart): Files =>
  new Map(
    [...raw].filter(([path]) => path.startsWith('templates/')).map(([path, text]) => [path, sourceOf(path, text)]),
  );

/** What templates see as `.Files`. */
export const otherFilesOf = ({ raw }: Chart): Files => new Map([...raw].filter(([path]) => !SPECIAL.test(path)));

/** The files in `crds/` of a chart and its subcharts, by their whole paths. */
export function crdsOf(chart: Chart, above = ''): [path: string, text: string][] {
  const root = above + chart.metadata.name;
  const own = [...chart.raw].filter(([path]) => /^crds\/.*\.(ya?ml|json)$/i.test(path));
  return [
    ...own.map(([path, text]): [string, string] => [`${root}/${path}`, sourceOf(path, text)]),
    ...chart.subcharts.flatMap((subchart) => crdsOf(subchart, `${root}/charts/`)),
  ];
}

/** A folder or an archive. */
export function loadPath(disk: FileSystem, path: string): Chart {
  const text = disk.readFile(path);
  if (text !== undefined) return loadArchive(text, path);
  return disk.list(path) === undefined
    ? fail(`stat ${path}: no such file or directory`)
    : loadFiles(readFolder(disk, path));
}

export const loadArchive = (
  text: string,
  name: string,
  allowance: Allowance = { bytes: MAX_UNPACKED },
  depth = 0,
): Chart => loadFiles(readArchive(text, name, allowance), allowance, depth);

/** The files of a chart's folder, without those that `.helmignore` names. */
export function readFolder(disk: FileSystem, root: string): Files {
  if (disk.readFile(`${root}/Chart.yaml`) === undefined)
    fail(`unable to detect chart at ${root}/Chart.yaml: open ${root}/Chart.yaml: no such file or directory`);
  const isIgnored = ignoreRules(sourceOf('.helmignore', disk.readFile(`${root}/.helmignore`) ?? ''));
  const files = new Map<string, string>();
  const walk = (folder: string, names: readonly string[]): void => {
    for (const path of names.map((name) => folder + name)) {
      spendWork('document');
      const inside = disk.list(`${root}/${path}`);
      if (isIgnored(path, inside !== undefined)) continue;
      if (inside !== undefined) walk(`${path}/`, inside);
      else files.set(path, checked(path, disk.readFile(`${root}/${path}`) ?? '', 'chart file'));
    }
  };
  walk('', disk.list(root) ?? []);
  return files;
}

function checked(path: string, text: string, what: string): string {
  if (text.length > MAX_FILE) fail(`${what} "${path}" is larger than the maximum file size ${MAX_FILE}`);
  return text.replace(/^\ufeff/, '');
}

/** Source: pkg/ignore/rules.go of Helm */
function ignoreRules(text: string): (path: string, isFolder: boolean) => boolean {
  const lines = [...text.split('\n').map((line) => line.trim()), 'templates/.?*'];
  const rules = lines
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map((line) => {
      if (line.includes('**')) fail('double-star (**) syntax is not supported');
      const pattern = line.replace(/^!|\/$/g, '');
      const matches = globMatcher(pattern.replace(/^\//, ''));
      return (path: string, isFolder: boolean): boolean =>
        line.startsWith('!') !==
        ((isFolder || !line.endsWith('/')) && matches(pattern.includes('/') ? path : baseOf(path)));
    });
  return (path, isFolder) => rules.some((rule) => rule(path, isFolder));
}

/** Also reads what the shell's own `tar` has packed. Source: pkg/chart/loader/archive/archive.go of Helm */
function readArchive(text: string, name: string, allowance: Allowance): Files {
  const entries = isGzip(text) ? [...untar(gunzip(bytesOf(text), allowance), refuseLink)] : unpacked(text);
  if (!isGzip(text) && entries.length === 0)
    fail(
      /\.ya?ml$/.test(name)
        ? `file '${name}' seems to be a YAML file, but expected a gzipped archive`
        : `file '${name}' does not appear to be a gzipped archive`,
    );
  const files = new Map<string, string>();
  for (const [whole, content] of entries.filter(([path]) => !path.endsWith('/'))) {
    const [top, ...rest] = whole.split(/[/\\]/);
    const path = cleanPath(rest.join('/'));
    if (top === 'Chart.yaml') fail('chart yaml not in base directory');
    if (path.startsWith('/')) fail('chart illegally contains absolute paths');
    if (path === '.') fail(`chart illegally contains content outside the base directory: "${whole}"`);
    if (path.startsWith('..')) fail('chart illegally references parent directory');
    files.set(path, checked(whole, content, 'decompressed chart file'));
  }
  return files.size === 0 ? fail('no files in chart archive') : files;
}

const refuseLink = (name: string): never =>
  fail(`"${name}" is a link, whose content the archive lacks. Pack the chart with helm package, which follows links`);

/** Later documents and files win; maps are merged. */
export function mergeMaps(base: Dict, over: Dict): Dict {
  const merged = Object.entries(over).map(([key, value]) => {
    const old = Object.hasOwn(base, key) && base[key];
    return [key, isDict(old) && isDict(value) ? mergeMaps(old, value) : value];
  });
  return { ...base, ...Object.fromEntries(merged) };
}

export const readValues = (text: string): Dict =>
  doing('cannot unmarshal yaml document', () =>
    readDocuments(text)
      .map((value) => asDict(value))
      .reduce(mergeMaps, {}),
  );

export function loadFiles(raw: Files, allowance: Allowance = { bytes: MAX_UNPACKED }, depth = 0): Chart {
  if (depth > MAX_NESTING) fail(`subcharts are nested more than ${MAX_NESTING} deep`);
  const own = raw.get('Chart.yaml') ?? fail('Chart.yaml file is missing');
  const requirements = doing('cannot load requirements.yaml', () => readDict(raw.get('requirements.yaml') ?? ''));
  const metadata = doing('cannot load Chart.yaml', () =>
    readMetadata({ ...readDict(own, 'v2.Metadata'), ...requirements }),
  );
  const values = doing('cannot load values.yaml', () => readValues(raw.get('values.yaml') ?? ''));
  checkMetadata(metadata);
  const groups = new Map<string, Map<string, string>>();
  for (const [path, text] of raw) {
    const [, name, inner = ''] = /^charts\/([^/_.][^/]*)(?:\/(.*))?$/s.exec(path) ?? [];
    if (name !== undefined && !path.endsWith('.prov'))
      groups.set(name, (groups.get(name) ?? new Map()).set(inner, text));
  }
  const subcharts = [...groups].map(([name, files]) =>
    doing(`error unpacking subchart ${name} in ${metadata.name}`, () =>
      name.endsWith('.tgz')
        ? loadArchive(files.get('') ?? '', name, allowance, depth + 1)
        : loadFiles(files, allowance, depth + 1),
    ),
  );
  return { metadata, values, raw, subcharts };
}
