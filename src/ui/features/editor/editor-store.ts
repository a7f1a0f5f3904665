import type { Mirror } from '../../../replay/mirror/mirror.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import type { InputResult } from '../../session/cluster.ts';
import { lessonSupport } from '../../session/guide.ts';
import { perSession } from '../../session/per-session.ts';
import { isInPast } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';
import { TEXT } from './text.ts';

/** One thing to say about one line of the text. */
export interface Remark {
  /** From 1. */
  readonly line: number;
  readonly column?: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
}

interface EditorStore {
  readonly pane: 'examples' | 'result';
  /** The text is a lesson: it is played, not applied. */
  readonly isLesson?: boolean;
  readonly isApplying: boolean;
  readonly isPreviewing?: boolean;
  /** What was asked for meanwhile: applied as soon as the present apply is answered. */
  readonly next?: { readonly text: string; readonly title?: string };
  readonly outcome?: InputResult;
  /** Of the last apply, to be shown at their lines; `seq` makes each set new. */
  readonly remarks: readonly Remark[];
  readonly seq: number;
  /** What the user had written before an example or a file took its place. */
  readonly replaced?: string;
  /** A file that could not be opened: why. */
  readonly problem?: string;
}

export const editorStore = perSession(() =>
  createImmerStore<EditorStore>({ pane: 'examples', isApplying: false, remarks: [], seq: 0 }),
);

interface Applies {
  /** Grows with every apply: only of the newest it is said what came of it. */
  asked: number;
  /** Where the newest was asked for. */
  askedIn: string;
}

const appliesOf = perSession((): Applies => ({ asked: 0, askedIn: '' }));

const shownPlace = (mirror: Mirror): string => `${mirror.run} ${mirror.branch}`;

/**
 * Hands the text to kubectl, one after the other; it stays in the editor whatever comes of it. An apply that waits for
 * its answer in another branch, or after the moment that is shown, holds up nothing here.
 */
export async function applyText(session: Session, text: string, title?: string): Promise<void> {
  const applies = appliesOf(session);
  if (editorStore(session).getState().isLesson) return lessonSupport()?.play(session, text);
  if (
    editorStore(session).getState().isApplying &&
    applies.askedIn === shownPlace(session.mirror) &&
    !isInPast(session)
  ) {
    editorStore(session).setState({ next: { text, title } });
    return;
  }
  if (text.trim() === '') {
    showOutcome(session, { error: { message: TEXT.nothing } });
    return;
  }
  editorStore(session).setState({
    isApplying: true,
    isPreviewing: false,
    pane: 'result',
    outcome: undefined,
    remarks: [],
    next: undefined,
  });
  const turn = ++applies.asked;
  applies.askedIn = shownPlace(session.mirror);
  const { run } = session.mirror;
  const outcome = await session.source.input({ act: 'apply', text, title });
  if (turn !== applies.asked) return;
  showOutcome(session, outcome);
  session.view.setState({ isApplied: outcome.error === undefined && remarksOf(outcome).length === 0 });
  const { next } = editorStore(session).getState();
  if (next === undefined) return;
  editorStore(session).setState({ next: undefined });
  // It was meant for the cluster of that time.
  if (session.mirror.run === run) await applyText(session, next.text, next.title);
}

/** Shows what came of an apply beside the editor's text. */
export function showOutcome(session: Session, outcome: InputResult): void {
  editorStore(session).setState(({ seq }) => ({
    isApplying: false,
    pane: 'result',
    outcome,
    remarks: remarksOf(outcome),
    seq: seq + 1,
  }));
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
