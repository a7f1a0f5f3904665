import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import type { InputResult } from '../../session/cluster.ts';
import { lessonSupport } from '../../session/guide.ts';
import { perSession } from '../../session/per-session.ts';
import { isInPast } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';
import { noteSaving, saveText, tabAt } from './laptop-files.ts';
import { TEXT } from './text.ts';

/** One thing to say about one line of the text. */
export interface Remark {
  /** From 1. */
  readonly line: number;
  readonly column?: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
}

/** A text to save as a file of the laptop, and to apply. */
export interface Manifest {
  readonly text: string;
  readonly path: string;
  readonly namespace?: string;
}

interface EditorStore {
  /** The text is a lesson: it is played, not applied. */
  readonly isLesson?: boolean;
  readonly isApplying: boolean;
  readonly isPreviewing?: boolean;
  /** What was asked for meanwhile: applied as soon as the present apply is answered. */
  readonly next?: Manifest;
  /** What the outcome and the remarks are about. */
  readonly applied?: Manifest;
  readonly outcome?: InputResult;
  /** To be shown at their lines. */
  readonly remarks: readonly Remark[];
}

export const editorStore = perSession(() => createImmerStore<EditorStore>({ isApplying: false, remarks: [] }));

interface Applies {
  /** Grows with every apply: only of the newest it is said what came of it. */
  asked: number;
  /** Where the newest was asked for. */
  askedIn: string;
}

const appliesOf = perSession((): Applies => ({ asked: 0, askedIn: '' }));

const shownPlace = (mirror: Mirror): string => `${mirror.run} ${mirror.branch}`;

export function applyTab(session: Session, path: string): void {
  const { text = '' } = tabAt(session, path) ?? {};
  if (editorStore(session).getState().isLesson) void lessonSupport()?.play(session, text);
  else void applyText(session, { text, path });
}

/**
 * Hands the text to kubectl, one after the other; it stays in the editor whatever comes of it. An apply that waits for
 * its answer in another branch, or after the moment that is shown, holds up nothing here.
 */
export async function applyText(session: Session, manifest: Manifest): Promise<void> {
  const { text, path, namespace } = manifest;
  const applies = appliesOf(session);
  if (
    editorStore(session).getState().isApplying &&
    applies.askedIn === shownPlace(session.mirror) &&
    !isInPast(session)
  ) {
    editorStore(session).setState({ next: manifest });
    return;
  }
  if (text.trim() === '') {
    editorStore(session).setState({ applied: manifest });
    showOutcome(session, { error: { message: TEXT.nothing } });
    return;
  }
  editorStore(session).setState({
    isApplying: true,
    isPreviewing: false,
    applied: manifest,
    outcome: undefined,
    remarks: [],
    next: undefined,
  });
  const turn = ++applies.asked;
  applies.askedIn = shownPlace(session.mirror);
  const { run } = session.mirror;
  noteSaving(session, path, text);
  const outcome = await session.source.input({ act: 'apply', text, path, ...(namespace && { namespace }) });
  // A text that cannot be read is no apply, but it is saved all the same.
  if (outcome.error !== undefined && session.mirror.run === run) void saveText(session, path, text);
  if (turn !== applies.asked) return;
  showOutcome(session, outcome);
  const { next } = editorStore(session).getState();
  if (next === undefined) return;
  editorStore(session).setState({ next: undefined });
  // It was meant for the cluster of that time.
  if (session.mirror.run === run) await applyText(session, next);
}

function showOutcome(session: Session, outcome: InputResult): void {
  editorStore(session).setState({ isApplying: false, outcome, remarks: remarksOf(outcome) });
}

/** The API server follows a refused change of a pod with the fields that may change, and with a diff in JSON. */
export const withoutDiff = (message = ''): string =>
  message.replace(/\n@@ .*/s, '').replace(/(may not change fields) other than .*/s, '$1 …');

/** What has to be said at which line. */
export function remarksOf({ error, results = [], lines = [] }: InputResult): readonly Remark[] {
  if (error !== undefined) {
    const { message, line, column } = error;
    return line === undefined ? [] : [{ line, column, severity: 'error', message }];
  }
  return results.flatMap(({ verb, status, warnings = [] }, i) => {
    const line = lines[i] ?? 1;
    const message = withoutDiff(status?.message);
    const refusal: readonly Remark[] = verb === 'failed' ? [{ line, severity: 'error', message }] : [];
    return [...refusal, ...warnings.map((message): Remark => ({ line, severity: 'warning', message }))];
  });
}
