import { hash32 } from '../../kernel/random.ts';
import { formatDate } from '../shell/date.ts';
import type { Disk } from '../shell/disk.ts';

export interface JournalEntry {
  readonly at: number;
  readonly unit: string;
  /** With the name and the number of the process in front. */
  readonly text: string;
}

/** A row of the node's disk that is not a file. */
const JOURNAL = 'journal';
const LINES_KEPT = 200;

/** A process keeps its number as long as it lives. */
export const pidOf = (what: string, startedAt: number): number => 300 + (hash32(`${what} ${startedAt}`) % 29_000);

export function addToJournal(disk: Disk, unit: string, at: number, lines: readonly string[]): void {
  if (lines.length === 0) return;
  const added = lines.map((text) => JSON.stringify({ at, unit, text }));
  const kept = disk.get(JOURNAL)?.text?.split('\n') ?? [];
  disk.set(JOURNAL, { text: [...kept, ...added].slice(-LINES_KEPT).join('\n') });
}

export const readJournal = (disk: Disk | undefined): JournalEntry[] =>
  (disk?.get(JOURNAL)?.text?.split('\n') ?? []).map((line) => JSON.parse(line));

/** A line of the kubelet that was started at that time. `said` begins with its place in the source. */
export function kubeletLine(startedAt: number, at: number, level: 'I' | 'W' | 'E', said: string): string {
  const pid = pidOf('kubelet', startedAt);
  return `kubelet[${pid}]: ${formatDate(at, `${level}%m%d %H:%M:%S.%N`).slice(0, -3)} ${String(pid).padStart(7)} ${said}`;
}

/** A line in which the model speaks of itself. */
export const ownLine = (startedAt: number, said: string): string => `kubelet[${pidOf('kubelet', startedAt)}]: ${said}`;
