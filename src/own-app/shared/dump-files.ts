/** How the files of a dump are recognised, and how large a dump may be. */
import { MOST_FILE_BYTES, MOST_REPOSITORY_BYTES } from './repository-files.ts';

export const MOST_COPIED = { nodes: 500, pods: 10_000, objects: 30_000 } as const;

/** So much of a file is enough for `beginsAsList`. */
export const HEAD_BYTES = 2_048;

/** In YAML and in JSON, only a list's own type and metadata come before its items. */
const LIST_START =
  /^\W*?((#|apiVersion:|kind:|metadata:|---| ).*\r?\n|\r?\n)*items:|^\W*\{(\s*"(apiVersion|kind|metadata)"\s*:\s*("[^"]*"|\{[^{}]*\}),)*\s*"items"\s*:/;

/** Without its zeros, ASCII in UTF-16 reads as it does in UTF-8. */
export const beginsAsList = (file: string): boolean => LIST_START.test(file.slice(0, HEAD_BYTES).replaceAll('\0', ''));

/** A list from kubectl may be much larger than a manifest, because it is never applied in one piece. */
export const mostBytesOf = (head: string): number => (beginsAsList(head) ? MOST_REPOSITORY_BYTES : MOST_FILE_BYTES);

/** Only an API server sets these fields. */
export const isFromCluster = (text: string): boolean => /\b(uid|resourceVersion)"?\s*:/.test(text);

/** Old versions of `kubectl cluster-info dump` printed Go's internal types, which are not those of the API. */
export const isOldNodeList = (text: string): boolean => /^\W*"selfLink": "\/api\/v1\/nodes",[^[]*"Items"/.test(text);

export const hasNodes = (text: string): boolean =>
  isOldNodeList(text) || (/\bkind"?\s*:\s*"?Node(List)?\b/.test(text) && /\b(allocatable|capacity)"?\s*:/.test(text));

export const hasPods = (text: string): boolean =>
  /\bkind"?\s*:\s*"?Pod(List)?\b/.test(text) && /\bphase"?\s*:/.test(text);

/** Whether a text says what ran where. A single pod that was saved from a cluster is only a manifest. */
export const showsCluster = (text: string): boolean =>
  hasNodes(text) ? beginsAsList(text) || isFromCluster(text) : beginsAsList(text) && hasPods(text);

/** Such a file is not copied into a run. */
export const listsSecrets = (file: string): boolean =>
  beginsAsList(file) && /\bkind"?\s*:\s*"?Secret/.test(file.replaceAll('\0', ''));
