import { act, terminals } from './terminals.ts';

const MOST_CHARACTERS = 4_000_000;
const PATIENCE_MS = 20_000;

const underWay = new Set<string>();

/** Fetches what a command waits for. The answer is an act, so a replay has it without asking anybody. */
export async function download(terminal: string, url: string): Promise<void> {
  const key = `${terminal} ${url}`;
  if (underWay.has(key)) return;
  underWay.add(key);
  const answer = await fetched(url).catch(() => ({ status: 0, text: '' }));
  underWay.delete(key);
  const { shown } = terminals.getState();
  if (shown?.id === terminal && shown.download === url) await act({ act: 'download', terminal, ...answer });
}

async function fetched(url: string): Promise<{ status: number; text: string }> {
  const signal = AbortSignal.timeout(PATIENCE_MS);
  const { status, body } = await fetch(url, { credentials: 'omit', referrerPolicy: 'no-referrer', signal });
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  for (let piece = await reader?.read(); piece?.done === false; piece = await reader?.read()) {
    text += piece.value;
    if (text.length <= MOST_CHARACTERS) continue;
    await reader?.cancel();
    return { status: 0, text: '' };
  }
  return { status, text };
}
