import { type IndexFilter, indexFilterFor } from '../../../model/helm/chart-index.ts';
import { encodingOf } from '../../../model/text/decode-text.ts';
import { fetchFile } from '../../kit/hosts/fetch-file.ts';
import { readAnyFile } from '../../kit/read-any-file.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { act, terminalsStore } from './terminals.ts';

const MOST_BYTES = 4_000_000;
const PATIENCE_MS = 20_000;
/** For the index of a Helm repository, of which little is kept. */
const INDEX_LIMITS = { mostBytes: 100_000_000, patienceMs: 60_000 };
/** A smaller index is kept whole. */
const SMALL_INDEX_BYTES = 100_000;
/** The page draws between two such pieces. */
const PIECE_BYTES = 250_000;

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
  if (shown?.id === terminal && shown.download === url)
    await act(session, { act: 'download', terminal, url, ...answer });
}

async function fetched(url: string): Promise<{ status: number; text: string }> {
  const filter = indexFilterFor(url);
  const { status, blob } = await fetchFile(
    url,
    filter ? INDEX_LIMITS : { mostBytes: MOST_BYTES, patienceMs: PATIENCE_MS },
  );
  const text = blob && (await (filter && blob.size > SMALL_INDEX_BYTES ? filtered(blob, filter) : readAnyFile(blob)));
  return text === undefined || text.length > MOST_BYTES ? { status: 0, text: '' } : { status, text };
}

async function filtered(blob: Blob, filter: IndexFilter): Promise<string> {
  const start = new Uint8Array(await blob.slice(0, 100).arrayBuffer());
  const encoding = encodingOf(start);
  // Helm says what is wrong with it.
  if (encoding === 'utf-32') return readAnyFile(blob.slice(0, 100));
  const decoder = new TextDecoder(encoding);
  if (/^\s*\{/.test(decoder.decode(start))) return filter.ofJson(decoder.decode(await blob.arrayBuffer()));
  let rest = '';
  for (let at = 0; at < blob.size && rest.length < MOST_BYTES; at += PIECE_BYTES) {
    const piece = await blob.slice(at, at + PIECE_BYTES).arrayBuffer();
    const lines = (rest + decoder.decode(piece, { stream: true })).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) filter.add(line);
  }
  filter.add(rest);
  return filter.result();
}
