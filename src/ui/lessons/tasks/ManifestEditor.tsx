import type { EditorView } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { hasControllerCode } from '../../../model/operators.ts';
import { sh } from '../../../model/text/shell-word.ts';
import {
  goToLine,
  newEditorState,
  openEditor,
  replaceText,
  showRemarks,
  markLines as underline,
} from '../../features/editor/code-mirror.ts';
import { remarksOf } from '../../features/editor/editor-store.ts';
import { markLines, pasteBelow } from '../../features/editor/marked-lines.ts';
import { readSoon } from '../../features/editor/outline.ts';
import { offerRepair, repairHelp } from '../../features/editor/repair-help.ts';
import { scrollToLineAt } from '../../features/editor/scroll.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { Button } from '../../kit/Button.tsx';
import { code } from '../../kit/Prose.tsx';
import { TOUCH, useMedia } from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { lessonStore } from '../player/store.ts';
import { appliesFile, type Draft, draftsStore } from './drafts.ts';
import { type FileState, fileStateOf } from './file-state.ts';
import { filesStore, noteEdit, type OpenFile, saveFiles } from './files.ts';
import styles from './ManifestEditor.module.css';
import { slipIn } from './slips.ts';
import { TEXT } from './text.ts';
import { latestStore } from './use-marking.ts';

const COMPARE_EVERY_MS = 700;

const KUSTOMIZATION = /^kustomization\.ya?ml$/;

/** A kustomization is not a manifest. It is applied by the name of its folder, and only kubectl can judge it. */
const commandFor = (name: string): string =>
  KUSTOMIZATION.test(name) ? 'kubectl apply -k .' : sh`kubectl apply -f ${name}`;

interface ManifestEditorProps {
  /** The file that is shown, where the page has the tabs and reports errors by itself. */
  readonly name?: string;
  /** Lines with this text are highlighted. */
  readonly mark?: string;
}

/** The files that the present stop edits. They are the laptop's own, so the terminal sees the same text. */
export function ManifestEditor({ name: given, mark }: ManifestEditorProps) {
  const files = useStore(filesStore(useSession()), (state) => state.files);
  const [chosen, setChosen] = useState<string>();
  const shown = files.find(({ name }) => name === (given ?? chosen)) ?? files[0];
  const tabs = files.map(({ name }) =>
    files.length === 1 ? (
      <b key={name}>{name}</b>
    ) : (
      <button key={name} type="button" aria-pressed={name === shown?.name} onClick={() => setChosen(name)}>
        {name}
      </button>
    ),
  );
  return (
    <section
      className={styles.files}
      aria-label={TEXT.file.label}
      data-program={files.some(({ text }) => hasControllerCode(text))}
    >
      {given === undefined && <header>{tabs}</header>}
      {files.map((file) => (
        <File key={file.name} file={file} isShown={file === shown} isBrief={given !== undefined} mark={mark} />
      ))}
    </section>
  );
}

interface FileProps {
  readonly file: OpenFile;
  readonly isShown: boolean;
  readonly isBrief: boolean;
  readonly mark: string | undefined;
}

function File({ file: { name, text, original, edition }, isShown, isBrief, mark }: FileProps) {
  const [state, setState] = useState<FileState>();
  const isTouch = useMedia(TOUCH);
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const [view, setView] = useState<EditorView>();
  /** What the laptop gave is not an edit that has to be saved. */
  const given = useRef(text);
  useEffect(() => {
    if (host.current === null) return;
    const written = (): string => opened.state.doc.toString();
    const changed = (): void => {
      if (written() !== given.current) noteEdit(session, name, written());
      given.current = written();
      noteDraft(session, name, { editedAfter: latestStore(session).getState().line });
      readSoon(session, written);
    };
    const options = { label: TEXT.file.editor(name), placeholder: TEXT.file.empty, keys: TEXT.file.keys };
    const { isHomework } = lessonStore(session).getState();
    const more = isHomework ? [] : repairHelp(session, (mistake) => noteDraft(session, name, { mistake }));
    const hooks = { apply: () => void apply(session, name, opened, isBrief), changed, beginner: options, more };
    const opened = openEditor(newEditorState(session, given.current, hooks), host.current);
    opened.contentDOM.addEventListener('blur', () => saveFiles(session));
    noteApplied(session, name, opened);
    setView(opened);
    return () => {
      saveFiles(session);
      opened.destroy();
      draftsStore(session).setState({ [name]: undefined });
    };
  }, [session, name, isBrief]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new edition replaces what is being typed.
  useEffect(() => {
    if (view === undefined || view.state.doc.toString().trimEnd() === text.trimEnd()) return;
    given.current = text;
    replaceText(session, view, text);
  }, [session, view, edition]);
  const isCompared = isShown && !KUSTOMIZATION.test(name);
  useEffect(
    () => (view && isCompared ? compare(session, name, view, setState) : undefined),
    [session, name, view, isCompared],
  );
  useEffect(() => view && markLines(view, mark), [view, mark]);
  useEffect(() => {
    // Without a marked line the reader copies the example, which is too much to ask on a touch screen.
    const canInsert = view !== undefined && (mark === undefined ? isTouch : original.includes(mark));
    if (!canInsert) return noteDraft(session, name, { insert: undefined });
    const insert = (lines: string): void => {
      pasteBelow(view, mark, lines);
      // The example makes room once the laptop has it.
      saveFiles(session);
      // A phone's keyboard would hide what was inserted.
      if (!isTouch) view.focus();
    };
    noteDraft(session, name, { insert });
  }, [session, name, view, mark, original, isTouch]);
  useEffect(() => view && keepCursorInSight(view), [view]);
  return (
    <div className={styles.file} hidden={!isShown}>
      <div ref={host} className={styles.code} />
      <footer>
        <Button look="primary" onClick={() => view && void apply(session, name, view, isBrief)}>
          {TEXT.file.apply}
        </Button>
        <p>
          {code(commandFor(name))} <span data-state={state}>{state && TEXT.file.states[state]}</span>
        </p>
        <Button look="plain" title={TEXT.file.resetHelp} onClick={() => view && replaceText(session, view, original)}>
          {TEXT.file.reset}
        </Button>
      </footer>
    </div>
  );
}

/** Feedback on an error changes the editor's size just after the cursor has gone to the faulty line. */
function keepCursorInSight(view: EditorView): () => void {
  const { scrollDOM } = view;
  const isCutOff = (): boolean => {
    const { head } = view.state.selection.main;
    const { top, bottom } = view.lineBlockAt(head);
    const { scrollTop, clientHeight } = scrollDOM;
    const margin = view.defaultLineHeight;
    return top - margin <= scrollTop || bottom + margin > scrollTop + clientHeight;
  };
  const reveal = (isNeeded: boolean): void => void (isNeeded && scrollToLineAt(view, view.state.selection.main.head));
  // An editor that was hidden until now has only guessed the height of its lines.
  const observer = new ResizeObserver(() => view.requestMeasure({ read: isCutOff, write: reveal }));
  observer.observe(scrollDOM);
  return () => observer.disconnect();
}

function noteDraft(session: Session, name: string, changes: Draft): void {
  const drafts = draftsStore(session);
  drafts.setState({ [name]: { ...drafts.getState()[name], ...changes } });
}

/** The text that an editor had when it was opened, last applied, or the same as the cluster. */
const appliedTexts = new WeakMap<EditorView, string>();

function noteApplied(session: Session, name: string, view: EditorView): void {
  appliedTexts.set(view, view.state.doc.toString().trim());
  noteDraft(session, name, { isUnapplied: false });
}

/** Such an error names a whole block, so the cursor stays in the line that the reader has changed. */
const REFUSED_CHANGE = /updates may not change|updates to \w+ spec|is immutable/;

/** Runs the real command in the terminal, and repeats at their lines what the cluster objects to. */
async function apply(session: Session, name: string, view: EditorView, isBrief: boolean): Promise<void> {
  saveFiles(session);
  const text = view.state.doc.toString();
  const outcome = KUSTOMIZATION.test(name) ? null : await session.source.query({ ask: 'tryApply', text });
  const repair = await offerRepair(view);
  noteApplied(session, name, view);
  if (repair !== undefined) {
    showRemarks(session, view, []);
    goToLine(view, repair.line + 1);
  } else if (outcome !== null && text === view.state.doc.toString()) {
    const remarks = remarksOf(outcome);
    const slips = outcome.error === undefined ? [] : remarks.map((remark) => slipIn(text, remark));
    if (isBrief && REFUSED_CHANGE.test(remarks[0]?.message ?? '')) underline(view, remarks, true);
    else showRemarks(session, view, slips.length > 0 ? slips : remarks, isBrief && slips.length === 0);
  }
  await runInTerminal(session, commandFor(name));
}

/** Compares the text with the cluster whenever either has changed, until the returned function is called. */
function compare(
  session: Session,
  name: string,
  view: EditorView,
  onState: (state: FileState | undefined) => void,
): () => void {
  let compared = '';
  let isOver = false;
  const look = async (): Promise<void> => {
    const text = view.state.doc.toString();
    const now = `${session.mirror.etcdRevision} ${text}`;
    if (now === compared) return;
    compared = now;
    const outcome = await session.source.query({ ask: 'tryApply', text });
    if (isOver || outcome === null) return;
    const state = fileStateOf(text, outcome, session.mirror);
    onState(state);
    if (state === 'same') appliedTexts.set(view, text.trim());
    noteDraft(session, name, {
      isUnapplied: state !== 'empty' && view.state.doc.toString().trim() !== appliedTexts.get(view),
    });
    if (state !== 'invalid') showRemarks(session, view, []);
  };
  readSoon(session, () => view.state.doc.toString());
  void look();
  const timer = setInterval(look, COMPARE_EVERY_MS);
  // The reader may also apply the file in the terminal.
  const unsubscribe = latestStore(session).subscribe(({ line = '', output }, before) => {
    if ((line !== before.line || output !== before.output) && appliesFile(line, name)) noteApplied(session, name, view);
  });
  return () => {
    unsubscribe();
    isOver = true;
    clearInterval(timer);
  };
}
