import type { TerminalView } from '../../../model/cluster.ts';
import { foregroundOf, waitingAt } from './foreground.ts';
import type { Laptop, Piece, Terminal, Waits } from './state.ts';

/** Pieces are filled up to about this length, and so many are kept: the rest has scrolled away. */
const PIECE_LENGTH = 4096;
const PIECES_KEPT = 256;

/** Lets a terminal show more. */
export function show(laptop: Laptop, id: string, text: string): void {
  if (text === '') return;
  const terminal = laptop.terminals.get(id) as Terminal;
  let { length, firstPiece, lastPiece } = terminal;
  for (let rest = text; rest !== ''; ) {
    const last = laptop.shown.get(`${id} ${lastPiece}`);
    const room = PIECE_LENGTH - (last?.text.length ?? 0);
    if (last !== undefined && room <= 0) {
      lastPiece++;
      continue;
    }
    const more = rest.slice(0, room);
    rest = rest.slice(room);
    const piece: Piece = last === undefined ? { from: length, text: more } : { ...last, text: last.text + more };
    laptop.shown.set(`${id} ${lastPiece}`, piece);
    length += more.length;
  }
  while (lastPiece - firstPiece >= PIECES_KEPT) laptop.shown.delete(`${id} ${firstPiece++}`);
  laptop.terminals.set(id, { ...terminal, length, firstPiece, lastPiece });
}

/** A terminal as others see it, with what it has shown since so many characters. */
export function viewTerminal(laptop: Laptop | undefined, id: string, since: number): TerminalView {
  const terminal = laptop?.terminals.get(id);
  const all = [...(laptop?.terminals.keys() ?? [])].sort();
  if (laptop === undefined || terminal === undefined)
    return { id, from: 0, all, text: '', waitsFor: 'command', status: 0, isClosed: true };
  const { isClosed = false } = terminal;
  const process = laptop.processes.get(foregroundOf(laptop, id) ?? '');
  const takesLine =
    process === undefined ? isReading(laptop, id) : process?.ask?.ask === 'next' && process.ask.line === true;
  const edit = waitingAt(laptop, id, 'edit')?.ask;
  const editor = edit && { path: edit.path, text: edit.text };
  const download = waitingAt(laptop, id, 'download')?.ask.url;
  const busy = editor !== undefined ? 'editor' : takesLine ? 'line' : 'nothing';
  const waitsFor = terminal.waitsFor === 'nothing' ? busy : terminal.waitsFor;
  const { state, host } = laptop.shells.get(id) ?? {};
  const opened = laptop.forDisplay?.opened;
  const more = {
    ...(opened?.terminal === id && { opened }),
    ...(process?.ask?.ask === 'next' && process.ask.isHidden && { wantsPassword: true as const }),
    ...(editor && { editor }),
    ...(download && { download }),
    ...(host && { host }),
    ...(state && { directory: state.cwd }),
    ...(waitsFor !== 'nothing' &&
      waitsFor !== 'editor' &&
      terminal.typed.includes('\n') && { hasUnread: true as const }),
  };
  return {
    id,
    all,
    ...shownSince(laptop, id, terminal, since),
    waitsFor,
    status: state?.status ?? 0,
    isClosed,
    ...more,
  };
}

/** Whether a command runs, at a terminal or in the background, or a pasted one is next. */
export const isAtWork = ({ shells, terminals }: Laptop): boolean =>
  [...shells.keys()].some((id) => {
    const terminal = terminals.get(id);
    return terminal === undefined || terminal.waitsFor === 'nothing' || terminal.typed.includes('\n');
  });

/** `read` and its like; a shell that only pauses between pasted lines has them waiting. */
const isReading = ({ shells, terminals }: Laptop, id: string): boolean =>
  shells.get(id)?.state.pending?.wait.for === 'line' && !terminals.get(id)?.typed.includes('\n');

function shownSince(laptop: Laptop, id: string, terminal: Terminal, since: number): Piece {
  let text = '';
  let from = terminal.length;
  for (let n = terminal.lastPiece; n >= terminal.firstPiece && from > since; n--) {
    const piece = laptop.shown.get(`${id} ${n}`);
    if (piece === undefined) continue;
    const skipped = Math.max(0, since - piece.from);
    text = piece.text.slice(skipped) + text;
    from = piece.from + skipped;
  }
  return { from, text };
}

export function waitFor(laptop: Laptop, id: string, waitsFor: Waits): void {
  const terminal = laptop.terminals.get(id) as Terminal;
  if (terminal.waitsFor !== waitsFor) laptop.terminals.set(id, { ...terminal, waitsFor });
}
