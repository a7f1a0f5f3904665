import { fetchFile } from '../../kit/hosts/fetch-file.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { act, terminalsStore } from './terminals.ts';

const MOST_BYTES = 4_000_000;
const PATIENCE_MS = 20_000;

interface Downloads {
  readonly underWay: Set<string>;
}

const downloadsOf = perSession((): Downloads => ({ underWay: new Set<string>() }));

/** Fetches what a command waits for. The answer is an act, so a replay has it without asking anybody. */
export async function download(session: Session, terminal: string, url: string): Promise<void> {
  const downloads = downloadsOf(session);
  const key = `${terminal} ${url}`;
  if (downloads.underWay.has(key)) return;
  downloads.underWay.add(key);
  const answer = await fetched(url).catch(() => ({ status: 0, text: '' }));
  downloads.underWay.delete(key);
  const { shown } = terminalsStore(session).getState();
  if (shown?.id === terminal && shown.download === url) await act(session, { act: 'download', terminal, ...answer });
}

async function fetched(url: string): Promise<{ status: number; text: string }> {
  const { status, blob } = await fetchFile(url, { mostBytes: MOST_BYTES, patienceMs: PATIENCE_MS });
  return blob === undefined ? { status: 0, text: '' } : { status, text: await blob.text() };
}
