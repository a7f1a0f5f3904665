import type { TerminalAnswer } from '../../../model/channel/query.ts';
import type { TerminalSize } from '../../../model/cluster.ts';
import type { Act } from '../../../model/protocol/act.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { askForForwards, openInBrowser } from '../../session/browser.ts';
import { attempt } from '../../session/cluster.ts';
import { draftsStore, type FileTab } from '../../session/drafts.ts';
import { guideOf } from '../../session/guide.ts';
import { perSession } from '../../session/per-session.ts';
import { hasReaderPaused } from '../../session/reader-pause.ts';
import { isInPast } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';

/** Characters that are kept of the terminal; the engine remembers more. */
const MOST = 200_000;

interface Terminals {
  readonly ids: readonly string[];
  readonly current: string;
  /** The current one, with all that is kept of what it has shown. */
  readonly shown: TerminalAnswer | undefined;
  /** Counts the times that it was replaced as a whole: by another terminal, or another moment. */
  readonly edition: number;
  /** The reader has typed since time last jumped: what runs is no replay. */
  readonly isOwn: boolean;
  /** The number of the run that `shown` belongs to. */
  readonly run: number;
  /** Hosts that the reader has allowed, each after the number of the run that may contact it. */
  readonly allowed: readonly string[];
  readonly size?: TerminalSize;
  /** A command that waits to be put at the prompt, for the reader to change. */
  readonly offered?: string;
  readonly typedAt?: Typed;
}

/** What the reader has last typed, where the text of the terminal ended then, and what the editor had. */
interface Typed {
  readonly terminal: string;
  readonly end: number;
  readonly line: string;
  readonly tabs: readonly FileTab[];
}

export const terminalsStore = perSession(() =>
  createImmerStore<Terminals>({
    ids: ['1'],
    current: '1',
    shown: undefined,
    edition: 0,
    isOwn: false,
    run: 0,
    allowed: [],
  }),
);

/** Does something at a terminal, and sees to it that an answer comes although the clock is paused. It may join the act before it. */
export async function act(session: Session, input: Extract<Act, { terminal: string }>, joins?: boolean): Promise<void> {
  if (!session.source.isConnected()) return;
  const done = attempt(session, input, joins);
  if (hasReaderPaused(session) || !guideOf(session)?.ownsPause) session.source.answerCommand?.(input.terminal);
  else if (!session.playback.getState().playing) session.source.play();
  await done;
  readerOf(session).ownEpoch = session.mirror.epoch;
  terminalsStore(session).setState({ isOwn: true });
  read(session);
}

/** Types at the current terminal: lines end with a line feed, and Ctrl-C is `\x03`. */
export function type(session: Session, text: string): void {
  const { current: terminal, size, shown } = terminalsStore(session).getState();
  const end = shown?.id === terminal ? shown.from + shown.text.length : 0;
  const { tabs } = draftsStore(session).getState();
  terminalsStore(session).setState({ typedAt: { terminal, end, line: text, tabs } });
  const input = { act: 'type', terminal, text, ...(size && { size }) } as const;
  // A lesson marks what has been typed, so there every command belongs to the run.
  const guide = guideOf(session);
  const isLookingBack = isInPast(session) && (guide === undefined || guide.isHeld);
  void (isLookingBack ? typeInPast(session, input) : act(session, input));
}

/** A command that only reads is answered by a copy of the cluster, so that looking at the past begins no branch. */
async function typeInPast(session: Session, input: Extract<Act, { act: 'type' }>): Promise<void> {
  const { terminal: id, text, size } = input;
  const place = placeNow(session);
  const output = await session.source.query({ ask: 'outputOfRead', id, text, size });
  if (output === null) return act(session, input);
  if (place === placeNow(session)) addOutput(session, output);
}

/** Shows lines that the engine's terminal does not have. */
function addOutput(session: Session, output: string): void {
  const reader = readerOf(session);
  const place = placeNow(session);
  reader.unshown = { place, text: (reader.unshown?.place === place ? reader.unshown.text : '') + output };
  read(session);
}

/** Shows a terminal; without a name, a new one. */
export function showTerminal(session: Session, id?: string): void {
  const { ids } = terminalsStore(session).getState();
  const current = id ?? String(1 + Math.max(...ids.map((one) => Number(one) || 0)));
  terminalsStore(session).setState({ ids: [...new Set([...ids, current])], current });
  read(session);
}

interface Reader {
  isAsking: boolean;
  isStale: boolean;
  ownEpoch: number;
  shownPlace: string;
  /** How much of the shown text is the output of `undo` and of reads in the past, which the engine's terminal does not have. */
  added: number;
  /** Such output that is still to be shown. */
  unshown?: { readonly place: string; readonly text: string };
}

const readerOf = perSession(
  (): Reader => ({ isAsking: false, isStale: false, ownEpoch: -1, shownPlace: '', added: 0 }),
);

const placeNow = (session: Session): string =>
  [session.mirror.run, session.mirror.epoch, terminalsStore(session).getState().current].join();

function read(session: Session): void {
  const reader = readerOf(session);
  reader.isStale = true;
  if (!reader.isAsking) void readOn(session);
}

async function readOn(session: Session): Promise<void> {
  const reader = readerOf(session);
  reader.isAsking = true;
  while (reader.isStale && session.source.isConnected()) {
    reader.isStale = false;
    const { current: id, shown } = terminalsStore(session).getState();
    const place = placeNow(session);
    const known = place === reader.shownPlace ? shown : undefined;
    const answer = await session.source.query({
      ask: 'terminal',
      id,
      since: known ? known.from + known.text.length - reader.added : 0,
    });
    if (place !== placeNow(session)) reader.isStale = true;
    else if (answer !== null) {
      reader.shownPlace = place;
      take(session, answer, known);
    }
  }
  reader.isAsking = false;
}

function take(session: Session, answer: TerminalAnswer, known: TerminalAnswer | undefined): void {
  const isOpened = known !== undefined && answer.opened?.number !== known.opened?.number;
  const isSame = !isOpened && answer.waitsFor === known?.waitsFor && answer.editor?.text === known.editor?.text;
  const reader = readerOf(session);
  const output = reader.unshown?.place === reader.shownPlace ? reader.unshown.text : '';
  if (isSame && answer.text + output === '' && answer.download === known.download && answer.changeAt === known.changeAt)
    return;
  reader.unshown = undefined;
  reader.added = (known ? reader.added : 0) + output.length;
  const text = beforeLastLine((known?.text ?? '') + answer.text, output).slice(-MOST);
  terminalsStore(session).setState(({ ids, edition }) => ({
    // A lesson's own would give away how a cluster was broken.
    ids: [...new Set([...ids, ...answer.all.filter((one) => !one.startsWith('lesson'))])],
    shown: { ...answer, text, from: answer.from + answer.text.length + reader.added - text.length },
    run: session.mirror.run,
    edition: known ? edition : edition + 1,
    isOwn: reader.ownEpoch === session.mirror.epoch,
  }));
  void askForForwards(session);
  // A replay, or a teacher's command, sends no new request.
  if (isOpened && answer.opened && terminalsStore(session).getState().isOwn && !isInPast(session))
    openInBrowser(session, answer.opened.address, false);
}

/** The last line is the prompt, or what a command is still printing. */
function beforeLastLine(text: string, lines: string): string {
  const start = text.lastIndexOf('\n') + 1;
  return text.slice(0, start) + lines + text.slice(start);
}

/** Keeps the store as the engine has it; at a moment of the past a terminal shows what it showed then. */
export function followEngine(session: Session): () => void {
  read(session);
  const stops = [
    // With every frame: a download's answer is printed without any time passing.
    session.playback.subscribe(() => read(session)),
    session.mirror.subscribe('place', () => read(session)),
    session.source.subscribe((event) => event.type === 'undoTyped' && addOutput(session, event.text)),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
