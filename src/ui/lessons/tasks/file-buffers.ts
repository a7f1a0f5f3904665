/** The editor's side of a step's files. What is typed goes to the laptop by itself, and Apply runs the real command. */
import type { EditorView } from '@codemirror/view';
import { sh } from '../../../model/text/shell-word.ts';
import type { CodeBuffer } from '../../features/editor/Code.tsx';
import { goToLine, replaceText, showRemarks, markLines as underline } from '../../features/editor/code-mirror.ts';
import { remarksOf } from '../../features/editor/editor-store.ts';
import { readSoon } from '../../features/editor/outline.ts';
import { offerRepair, repairHelp } from '../../features/editor/repair-help.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { lessonStore } from '../player/store.ts';
import { appliesFile, type Draft, draftsStore } from './drafts.ts';
import { type FileState, fileStateOf } from './file-state.ts';
import { filesStore, noteEdit, type OpenFile, saveFiles } from './files.ts';
import { slipIn } from './slips.ts';
import { isSourceCode, kindOfStepFile } from './step-file-kind.ts';
import { TEXT } from './text.ts';
import { latestStore } from './use-marking.ts';

export interface FileBuffer extends CodeBuffer {
  readonly name: string;
  text: string;
  /** That of the laptop's file which it has last taken in. */
  edition: number;
  /** The text that it had when it was opened, last applied, or the same as the cluster. */
  applied: string;
  /** The text whose lines are highlighted. */
  mark?: string;
  /** While it is shown. */
  view?: EditorView;
}

const KUSTOMIZATION = /^kustomization\.ya?ml$/;

/** A kustomization is not a manifest. It is applied by the name of its folder, and only kubectl can judge it. */
export const commandFor = (name: string): string =>
  KUSTOMIZATION.test(name) ? 'kubectl apply -k .' : sh`kubectl apply -f ${name}`;

/** They last as long as the step's files. */
const buffersOf = perSession(
  () => new Map<string, FileBuffer>(),
  (session) =>
    filesStore(session).subscribe(({ files }) => {
      if (files.length > 0) return;
      buffersOf(session).clear();
      draftsStore(session).setState({}, true);
    }),
);

export function bufferOf(session: Session, { name, text, edition }: OpenFile): FileBuffer {
  const known = buffersOf(session).get(name);
  if (known) return known;
  const { isHomework } = lessonStore(session).getState();
  const buffer: FileBuffer = {
    kind: kindOfStepFile(name),
    name,
    text,
    edition,
    applied: text.trim(),
    beginner: {
      label: TEXT.file.editor(name),
      placeholder: isSourceCode(name) ? '' : TEXT.file.empty,
      keys: TEXT.file.keys,
    },
    more: isHomework ? [] : repairHelp(session, (mistake) => noteDraft(session, name, { mistake })),
    read: () => buffer.text,
    write(written) {
      noteEdit(session, name, written);
      noteText(session, buffer, written);
    },
    save: () => saveFiles(session),
    apply: () => void (buffer.view && apply(session, buffer, buffer.view)),
  };
  buffersOf(session).set(name, buffer);
  return buffer;
}

/** Takes in what a command has done to the file. That is no edit which has to be saved. */
export function follow(session: Session, buffer: FileBuffer, view: EditorView, { text, edition }: OpenFile): void {
  if (edition === buffer.edition) return;
  buffer.edition = edition;
  if (buffer.text.trimEnd() === text.trimEnd()) return;
  noteText(session, buffer, text);
  replaceText(session, view, text);
}

function noteText(session: Session, buffer: FileBuffer, text: string): void {
  buffer.text = text;
  noteDraft(session, buffer.name, { editedAfter: latestStore(session).getState().line });
  if (!isSourceCode(buffer.name)) readSoon(session, buffer.read);
}

export function noteDraft(session: Session, name: string, changes: Draft): void {
  const drafts = draftsStore(session);
  if (buffersOf(session).has(name)) drafts.setState({ [name]: { ...drafts.getState()[name], ...changes } });
}

function noteApplied(session: Session, buffer: FileBuffer): void {
  buffer.applied = buffer.text.trim();
  noteDraft(session, buffer.name, { isUnapplied: false });
}

/** Such an error names a whole block, so the cursor stays in the line that the reader has changed. */
const REFUSED_CHANGE = /updates may not change|updates to \w+ spec|is immutable/;

/** Runs the real command in the terminal, and repeats at their lines what the cluster objects to. */
async function apply(session: Session, buffer: FileBuffer, view: EditorView): Promise<void> {
  saveFiles(session);
  const { name, text } = buffer;
  if (isSourceCode(name)) return;
  // A step's task reports the errors by itself.
  const isBrief = session.view.getState().dock.isLed === true;
  const outcome = KUSTOMIZATION.test(name) ? null : await session.source.query({ ask: 'tryApply', text });
  const repair = await offerRepair(view);
  noteApplied(session, buffer);
  if (repair !== undefined) {
    showRemarks(session, view, []);
    goToLine(view, repair.line + 1);
  } else if (outcome !== null && text === buffer.text) {
    const remarks = remarksOf(outcome);
    const slips = outcome.error === undefined ? [] : remarks.map((remark) => slipIn(text, remark));
    if (isBrief && REFUSED_CHANGE.test(remarks[0]?.message ?? '')) underline(view, remarks, true);
    else showRemarks(session, view, slips.length > 0 ? slips : remarks, isBrief && slips.length === 0);
  }
  await runInTerminal(session, commandFor(name));
}

const COMPARE_EVERY_MS = 700;

/** Compares the text with the cluster whenever either has changed, until the returned function is called. */
export function compare(
  session: Session,
  buffer: FileBuffer,
  onState: (state: FileState | undefined) => void,
): (() => void) | undefined {
  const { name } = buffer;
  if (KUSTOMIZATION.test(name) || isSourceCode(name)) return undefined;
  let compared = '';
  let isOver = false;
  const look = async (): Promise<void> => {
    const { text } = buffer;
    const now = `${session.mirror.etcdRevision} ${text}`;
    if (now === compared) return;
    compared = now;
    const outcome = await session.source.query({ ask: 'tryApply', text });
    if (isOver || outcome === null) return;
    const state = fileStateOf(text, outcome, session.mirror);
    onState(state);
    if (state === 'same') buffer.applied = text.trim();
    noteDraft(session, name, { isUnapplied: state !== 'empty' && buffer.text.trim() !== buffer.applied });
    if (state !== 'invalid' && buffer.view) showRemarks(session, buffer.view, []);
  };
  readSoon(session, buffer.read);
  void look();
  const timer = setInterval(look, COMPARE_EVERY_MS);
  // The reader may also apply the file in the terminal.
  const unsubscribe = latestStore(session).subscribe(({ line = '', output }, before) => {
    if ((line !== before.line || output !== before.output) && appliesFile(line, name)) noteApplied(session, buffer);
  });
  return () => {
    unsubscribe();
    isOver = true;
    clearInterval(timer);
  };
}
