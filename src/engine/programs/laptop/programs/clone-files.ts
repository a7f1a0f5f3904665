/** Which files of a repository a clone has. Each is a request of the browser, and becomes part of the run. */

export interface Entry {
  readonly path: string;
  /** `blob` is a file or a symbolic link, and `commit` is a submodule. */
  readonly type: string;
  readonly mode: string;
  readonly size: number;
}

/** A saved run answers the requests in order, so these files and their order must never change. */
const FIRST = /\.(ya?ml|json|tpl|sh|conf|env|txt|properties|html|crt|key|pem)$|(^|\/)\.helmignore$/;
const HIDDEN = /(^|\/)(\.[^/]*|vendor|node_modules)\/|(^|\/)package(-lock)?\.json$/;
const USEFUL = new RegExp(`${FIRST.source}|\\.(sql|toml|ini|cfg|cnf|xml|csv)$`, 'i');
const UNSAFE = /(^|\/)\.{0,2}(\/|$)|\p{Cc}/u;
/** A chart or a kustomization may use any file in its folder. */
const TAKES_FOLDER = /(?<=^|\/)(Chart\.yaml|kustomization\.ya?ml|Kustomization)$/;

export const MOST_FILES = 500;
const MOST_FILE_BYTES = 500_000;
const MOST_BYTES = 4_000_000;

export const isLink = ({ mode }: Entry): boolean => mode === '120000';

export const isTooMuch = (entries: readonly Entry[]): boolean =>
  entries.length > MOST_FILES || entries.reduce((sum, { size }) => sum + size, 0) > MOST_BYTES;

export const canFetch = ({ path, type, size }: Entry): boolean =>
  type === 'blob' && !UNSAFE.test(path) && size <= MOST_FILE_BYTES;

export const firstFiles = (entries: readonly Entry[]): Entry[] =>
  entries.filter((entry) => canFetch(entry) && FIRST.test(entry.path) && !HIDDEN.test(entry.path));

/** Everything that a cluster may need, and the links that may lead to it. What is most needed comes first. */
export function usefulFiles(entries: readonly Entry[]): Entry[] {
  const visible = entries.filter(({ path }) => !HIDDEN.test(path));
  const folders = visible.flatMap(({ path }) => (TAKES_FOLDER.test(path) ? path.replace(TAKES_FOLDER, '') : []));
  const inFolders = entries.filter(({ path }) => folders.some((folder) => path.startsWith(folder)));
  return [...new Set([...inFolders, ...visible.filter((entry) => isLink(entry) || USEFUL.test(entry.path))])];
}

/** The path that a link leads to; undefined if that is outside the repository. */
export function targetOf(link: string, text: string): string | undefined {
  const names = link.split('/').slice(0, -1);
  for (const name of text.split('/')) {
    if (name === '..' && names.pop() === undefined) return undefined;
    if (!/^\.{0,2}$/.test(name)) names.push(name);
  }
  return text.startsWith('/') ? undefined : names.join('/');
}
