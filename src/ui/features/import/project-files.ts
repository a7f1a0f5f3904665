/** Puts files on the laptop as they are, with code and pictures, so that `docker build` can read them. */
import { listsSecrets } from '../../../own-app/shared/dump-files.ts';
import { MOST_FILE_BYTES } from '../../../own-app/shared/repository-files.ts';
import { readAnyFile } from '../../kit/read-any-file.ts';
import { attempt } from '../../session/cluster.ts';
import { showTool } from '../../session/dock.ts';
import type { Session } from '../../session/session.ts';
import type { FoundFile } from './open.ts';

export const MOST_PROJECT_FILES = 1_000;

/** Says whether they are few and small enough. If they are not, nothing is copied. */
export async function copyWhole(session: Session, found: readonly FoundFile[]): Promise<boolean> {
  if (found.length > MOST_PROJECT_FILES) return false;
  const opened = await Promise.all(found.map(async ({ path, file }) => ({ path, file: await file() })));
  if (opened.reduce((sum, { file }) => sum + file.size, 0) > MOST_FILE_BYTES) return false;
  const read = await Promise.all(opened.map(async ({ path, file }) => [path, await readAnyFile(file)] as const));
  const files = Object.fromEntries(read.filter(([, text]) => !listsSecrets(text)));
  showTool(session, 'terminal');
  void attempt(session, { act: 'copyFiles', terminal: '1', files });
  session.source.answerCommand?.('1');
  return true;
}
