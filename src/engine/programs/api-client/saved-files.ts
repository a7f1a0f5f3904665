/**
 * The laptop's files as the page's editor sees them. The laptop is only created when it is first used, so a manifest that
 * was applied before that waits in kubectl's state.
 */
import { goYaml } from '../../../model/api/go-yaml.ts';
import { LAPTOP_HOME, type LaptopFile, type SavedFile } from '../../../model/laptop.ts';
import type { KubectlState } from './state.ts';

export const absoluteOf = (path: string): string => (path.startsWith('/') ? path : `${LAPTOP_HOME}/${path}`);

/** Nothing on a new laptop can be in the way of such a file, so saving it needs no laptop yet. */
export const canWait = ({ laptop }: KubectlState, { path, from }: SavedFile): boolean =>
  laptop === undefined && from === undefined && /^\w[\w.-]{0,200}\.(ya?ml|json)$/.test(path);

const ownValue = <Value>(record: Readonly<Record<string, Value>> | undefined, key: string): Value | undefined =>
  record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;

/** `arriving` are the saves that kubectl has yet to receive, the oldest first. */
export function laptopFileIn(state: KubectlState, arriving: readonly SavedFile[], path: string): LaptopFile {
  const last = arriving.findLast((file) => file.path === path || file.from === path);
  if (last !== undefined) return last.path === path ? { text: last.text, saved: last.text } : {};
  const { laptop, savedFiles, appliedFiles } = state;
  const saved = ownValue(savedFiles, path);
  const present = laptop === undefined ? saved : laptop.files.get(absoluteOf(path))?.text;
  const objects = ownValue(appliedFiles, path);
  const isReplaced = objects && (present === undefined || present === laptop?.notes.get(`applied ${path}`)?.value);
  return { text: isReplaced ? objects.map((object) => goYaml(object)).join('---\n') : present, saved };
}

/** The paths of the files that are not on the laptop yet, but will be when a command looks for them. */
export const awaitedPaths = (state: KubectlState, arriving: readonly SavedFile[]): string[] => [
  ...Object.keys(state.appliedFiles ?? {}),
  ...Object.keys((state.laptop === undefined && state.savedFiles) || {}),
  ...arriving.map(({ path }) => path),
];
