import { createStore } from 'zustand/vanilla';
import type { TerminalSize, TerminalView } from '../../../model/cluster.ts';
import type { Input } from '../../../worker/protocol.ts';
import { attempt, cluster, isConnected } from '../../session/cluster.ts';
import { mirror } from '../../session/mirror.ts';
import { playback } from '../../session/playback.ts';

/** Characters that are kept of the terminal; the engine remembers more. */
const MOST = 200_000;

interface Terminals {
  readonly ids: readonly string[];
  readonly current: string;
  /** The current one, with all that is kept of what it has shown. */
  readonly shown: TerminalView | undefined;
  /** Counts the times that it was replaced as a whole: by another terminal, or another moment. */
  readonly edition: number;
  /** The reader has typed since time last jumped: what runs is theirs, and no replay. */
  readonly isOwn: boolean;
  readonly size?: TerminalSize;
}

export const terminals = createStore<Terminals>(() => ({
  ids: ['1'],
  current: '1',
  shown: undefined,
  edition: 0,
  isOwn: false,
}));

/** Does something at a terminal; no answer would come while time stands still. */
export async function act(input: Input): Promise<void> {
  if (!isConnected()) return;
  const done = attempt(input);
  if (!playback.getState().playing) cluster().play();
  await done;
  ownEpoch = mirror.epoch;
  terminals.setState({ isOwn: true });
  read();
}

/** Types at the current terminal: lines end with a line feed, and Ctrl-C is `\x03`. */
export function type(text: string): void {
  const { current: terminal, size } = terminals.getState();
  void act({ act: 'type', terminal, text, ...(size && { size }) });
}

/** Shows a terminal; without a name, a new one. */
export function showTerminal(id?: string): void {
  const { ids } = terminals.getState();
  const current = id ?? String(1 + Math.max(...ids.map((one) => Number(one) || 0)));
  terminals.setState({ ids: [...new Set([...ids, current])], current });
  read();
}

let isAsking = false;
let isStale = false;
let ownEpoch = -1;
let shownPlace = '';

const placeNow = (): string => [mirror.run, mirror.epoch, terminals.getState().current].join();

function read(): void {
  isStale = true;
  if (!isAsking) void readOn();
}

async function readOn(): Promise<void> {
  isAsking = true;
  while (isStale && isConnected()) {
    isStale = false;
    const { current: id, shown } = terminals.getState();
    const place = placeNow();
    const known = place === shownPlace ? shown : undefined;
    const answer = await cluster().query({ ask: 'terminal', id, since: known ? known.from + known.text.length : 0 });
    if (place !== placeNow()) isStale = true;
    else if (answer !== null) {
      shownPlace = place;
      take(answer, known);
    }
  }
  isAsking = false;
}

function take(answer: TerminalView, known: TerminalView | undefined): void {
  const isSame = answer.waitsFor === known?.waitsFor && answer.editor?.text === known.editor?.text;
  if (isSame && answer.text === '' && answer.download === known.download) return;
  const text = ((known?.text ?? '') + answer.text).slice(-MOST);
  terminals.setState(({ ids, edition }) => ({
    // A lesson's own would give away how a cluster was broken.
    ids: [...new Set([...ids, ...answer.all.filter((one) => !one.startsWith('lesson'))])],
    shown: { ...answer, text, from: answer.from + answer.text.length - text.length },
    edition: known ? edition : edition + 1,
    isOwn: ownEpoch === mirror.epoch,
  }));
}

/** Keeps the store as the engine has it; at a moment of the past a terminal shows what it showed then. */
export function followEngine(): () => void {
  read();
  const stops = [mirror.subscribe('now', read), mirror.subscribe('place', read)];
  return () => {
    for (const stop of stops) stop();
  };
}
