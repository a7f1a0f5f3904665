/** Finds the manifests and Helm charts among the files of a folder. */

/** A file and its path from the folder that was chosen or dropped. */
export interface FoundFile {
  readonly path: string;
  readonly file: File;
  /** It came with its folder, so nobody has said that it is a manifest. */
  readonly isInFolder: boolean;
  /** It is a packed chart or part of a chart's folder, and this is its path from there on. */
  readonly inChart?: string;
  /** It is not opened, because its name says that it is no manifest. It may stand for a whole folder. */
  readonly isUnread?: boolean;
}

const MANIFEST_NAME = /\.(ya?ml|json)$/i;
/** Hidden files, and the dependencies of a project. */
const IGNORED_NAME = /^\.|^node_modules$|^vendor$/;
/** What Git and operating systems leave in folders. Nobody misses it. */
const LITTER = /(^|\/)(\.git|\.DS_Store|\._[^/]*|__MACOSX|Thumbs\.db|desktop\.ini)(\/|$)/;
const ARCHIVE_NAME = /\.(tgz|tar\.gz)$/i;

/** The files of a file input. With `webkitdirectory` it lists everything in the folder, which `isAny` keeps. */
export const chosenFiles = (files: readonly File[], isAny = false): FoundFile[] =>
  worthOpening(
    files.map((file) => ({
      file,
      path: file.webkitRelativePath || file.name,
      isInFolder: Boolean(file.webkitRelativePath),
    })),
    isAny,
  );

const CHART_FILE = 'Chart.yaml';

function worthOpening(all: FoundFile[], isAny: boolean): FoundFile[] {
  if (isAny) return all;
  const charts = all
    .flatMap(({ path }) => (path.endsWith(`/${CHART_FILE}`) ? path.slice(0, -CHART_FILE.length) : []))
    .filter((folder) => !isIgnored(folder))
    .sort((a, b) => a.length - b.length)
    .filter((folder, i, sorted) => sorted.findIndex((above) => folder.startsWith(above)) === i);
  // Two charts whose folders have the same name must not be mixed.
  const nameOf = (chart: string): string => {
    const name = chart.split('/').at(-2) as string;
    const isShared = charts.some((other) => other !== chart && other.endsWith(`/${name}/`));
    return isShared ? chart.slice(0, -1).replaceAll('/', '-') : name;
  };
  return all.flatMap((found) => {
    const { path, isInFolder } = found;
    if (!isInFolder) return ARCHIVE_NAME.test(path) ? { ...found, inChart: path } : found;
    if (LITTER.test(path)) return [];
    const chart = charts.find((folder) => path.startsWith(folder));
    if (chart !== undefined) return { ...found, inChart: `${nameOf(chart)}/${path.slice(chart.length)}` };
    return MANIFEST_NAME.test(path) && !isIgnored(path) ? found : { ...found, isUnread: true };
  });
}

const isIgnored = (path: string): boolean =>
  path.split('/').some((name, depth) => depth > 0 && IGNORED_NAME.test(name));

/** The files of a drop, with those in its folders. */
export async function droppedFiles(dropped: readonly (File | FileSystemEntry)[], isAny = false): Promise<FoundFile[]> {
  const found = await Promise.all(
    dropped.map((one) =>
      one instanceof File ? chosenFiles([one]) : filesIn(one, isAny).then((all) => worthOpening(all, isAny)),
    ),
  );
  return found.flat();
}

async function filesIn(entry: FileSystemEntry, takesAll = false): Promise<FoundFile[]> {
  const path = entry.fullPath.slice(1);
  if (LITTER.test(path)) return [];
  if (!takesAll && (isIgnored(path) || (entry.isFile && !MANIFEST_NAME.test(path))))
    return [{ file: new File([], entry.name), path, isInFolder: true }];
  if (entry.isFile) {
    const file = await new Promise<File>((resolve, reject) => (entry as FileSystemFileEntry).file(resolve, reject));
    return [{ file, path, isInFolder: true }];
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const entries: FileSystemEntry[] = [];
  // A reader hands over a large folder in several batches.
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    if (batch.length === 0) break;
    entries.push(...batch);
  }
  const isWhole = takesAll || entries.some(({ name }) => name === CHART_FILE);
  const found: FoundFile[] = [];
  for (const inner of entries) found.push(...(await filesIn(inner, isWhole)));
  return found;
}

export interface ReadFile {
  readonly path: string;
  readonly text: string;
}

/** Why a file among several is not opened: applying it would end the reading of all that follow. */
export function whySkipped({ path, text }: ReadFile): 'kustomize' | 'template' | 'other' | undefined {
  if (/(^|\/)kustomization\.ya?ml$/i.test(path)) return 'kustomize';
  if (/(^|\/)templates\//.test(path) && text.includes('{{')) return 'template';
  return /\bkind["']?\s*:/.test(text) && /\bapiVersion["']?\s*:/.test(text) ? undefined : 'other';
}

const DEFINES_A_PLACE = /^\s{0,4}"?kind"?:\s*["']?(Namespace|CustomResourceDefinition)\b/m;

/** One text, in the order of the paths. Files with a Namespace or a CRD come first, because other objects need those. */
export function joinFiles(files: readonly ReadFile[]): string {
  const sorted = files.toSorted((a, b) => a.path.localeCompare(b.path, 'en', { numeric: true }));
  const first = sorted.filter(({ text }) => DEFINES_A_PLACE.test(text));
  return [...new Set([...first, ...sorted])]
    .map(({ path, text }) => `# Source: ${path.replace(/[\r\n]/g, ' ')}\n${text.replace(/^---[ \t]*\r?\n/, '')}`)
    .map((text) => (text.endsWith('\n') ? text : `${text}\n`))
    .join('---\n');
}
