/** Reads the files that the user has brought, and opens the dialog for them. */

import type { Omission, Repository } from '../../../model/import/protocol.ts';
import { HEAD_BYTES, mostBytesOf } from '../../../own-app/shared/dump-files.ts';
import { codeToRead, MOST_CODE_BYTES } from '../../../own-app/shared/repository-code.ts';
import {
  baseNameOf,
  KUSTOMIZATION_NAME,
  MOST_FILE_BYTES,
  MOST_REPOSITORY_BYTES,
  pathsToRead,
} from '../../../own-app/shared/repository-files.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { readAnyFile } from '../../kit/read-any-file.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

/** A file and its path from the folder that was chosen or dropped. */
export interface FoundFile {
  readonly path: string;
  /** It is not opened before it is needed. */
  file(): Promise<File>;
}

interface Reading {
  readonly done: number;
  readonly all: number;
}

/** `seq` makes each one new. Until there is a repository, the dialog shows how many of its files have been read. */
export const importStore = perSession(() =>
  createImmerStore<{ repository?: Repository; found?: readonly FoundFile[]; reading?: Reading; seq: number }>({
    seq: 0,
  }),
);

const SHOWN_AFTER_MS = 300;
const FILES_AT_ONCE = 200;

/** Shows the dialog during `work` if that takes a while. The result is undefined if the user has closed it. */
export async function withProgress<T>(
  session: Session,
  work: (report: (reading: Reading) => void) => Promise<T>,
): Promise<T | undefined> {
  const store = importStore(session);
  const { view } = session;
  let isShown = false;
  const timer = setTimeout(() => {
    isShown = !view.getState().dialog;
    if (!isShown) return;
    store.setState({ repository: undefined });
    view.setState({ dialog: 'import' });
  }, SHOWN_AFTER_MS);
  try {
    const result = await work((reading) => store.setState({ reading }));
    return isShown && view.getState().dialog !== 'import' ? undefined : result;
  } finally {
    clearTimeout(timer);
    store.setState({ reading: undefined });
    if (isShown && view.getState().dialog === 'import') view.setState({ dialog: null });
  }
}

export function openImport(session: Session, repository: Repository, found?: readonly FoundFile[]): void {
  importStore(session).setState(({ seq }) => ({ repository, found, seq: seq + 1 }));
  session.view.setState({ dialog: 'import' });
}

export function closeImport(session: Session): void {
  session.view.setState({ dialog: null });
  importStore(session).setState({ repository: undefined, found: undefined });
}

export async function repositoryOf(
  found: readonly FoundFile[],
  report?: (reading: Reading) => void,
): Promise<Repository> {
  const loose = found.filter(({ path }) => !path.includes('/')).map(({ path }) => path);
  const [name, ...others] = new Set(found.flatMap(({ path }) => /^[^/]*(?=\/)/.exec(path) ?? []));
  const top = name !== undefined && others.length === 0 ? `${name}/` : '';
  const byPath = new Map(found.map((one) => [one.path.startsWith(top) ? one.path.slice(top.length) : one.path, one]));
  // These stand for a folder whose content was selected.
  const isFolder = loose.some((path) => KUSTOMIZATION_NAME.test(path) || baseNameOf(path) === 'Chart.yaml');
  const named = isFolder ? [] : loose.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const files: Record<string, string> = {};
  const unread: Omission[] = [];
  let room = MOST_REPOSITORY_BYTES;
  const read = async (path: string): Promise<void> => {
    try {
      const file = await (byPath.get(path) as FoundFile).file();
      const head = file.size > MOST_FILE_BYTES ? await file.slice(0, HEAD_BYTES).text() : '';
      if (file.size > Math.min(mostBytesOf(head), room)) return void unread.push({ why: 'too-large', path });
      room -= file.size;
      files[path] = await readAnyFile(file);
    } catch (error) {
      // The file was moved since it was chosen, or may not be read.
      if (!(error instanceof DOMException)) throw error;
      unread.push({ why: 'unreadable', path, detail: error.message });
    }
  };
  let wanted = [...new Set([...named, ...pathsToRead([...byPath.keys()], files)])];
  while (wanted.length > 0) {
    for (let done = 0; done < wanted.length; done += FILES_AT_ONCE) {
      report?.({ done, all: wanted.length });
      await Promise.all(wanted.slice(done, done + FILES_AT_ONCE).map(read));
    }
    for (const { path } of unread) byPath.delete(path);
    wanted = pathsToRead([...byPath.keys()], files);
  }
  const code = await codeOf(
    codeToRead([...byPath.keys()]).map((path) => ({ ...(byPath.get(path) as FoundFile), path })),
  );
  return { name: (top && name) || 'app', files, code, named: named.filter((path) => byPath.has(path)), unread };
}

/** An import can do without any of these files. */
async function codeOf(wanted: readonly FoundFile[]): Promise<Record<string, string>> {
  const code: [string, string][] = [];
  for (let done = 0; done < wanted.length; done += FILES_AT_ONCE) {
    const results = await Promise.allSettled(
      wanted.slice(done, done + FILES_AT_ONCE).map(async (found): Promise<[string, string]> => {
        const file = await found.file();
        return [found.path, file.size > MOST_CODE_BYTES ? '' : await file.text()];
      }),
    );
    code.push(...results.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : [])));
  }
  return Object.fromEntries(code);
}
