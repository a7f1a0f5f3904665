import type { EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { type ComponentProps, type ReactNode, use, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { DraftsMenu } from '../../kit/DraftsMenu.tsx';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { Kbd } from '../../kit/Kbd.tsx';
import { MayTakeFocus } from '../../kit/late-focus.ts';
import { useSession } from '../../session/context.ts';
import { perSession } from '../../session/per-session.ts';
import { useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { Coach, CommandCoach } from '../coach/Coach.tsx';
import { isComposeText } from '../coach/compose.ts';
import { lookalikeInYaml, textOfLookalike } from '../coach/lookalikes.ts';
import { example } from '../examples/index.ts';
import { openImport } from '../import/open.ts';
import { goToLine, newEditorState, openEditor, replaceText, showRemarks } from './code-mirror.ts';
import { DumpPane } from './DumpPane.tsx';
import { MOST_DRAFTS, manifestDrafts, saveDraft, titleOfDraft } from './draft.ts';
import styles from './Editor.module.css';
import { applyText, editorStore } from './editor-store.ts';
import { FileInput } from './FileInput.tsx';
import { Gallery } from './Gallery.tsx';
import { outlineStore, readSoon } from './outline.ts';
import { PreviewButton } from './PreviewButton.tsx';
import { Results } from './Results.tsx';
import { TEXT } from './text.ts';

interface EditorBuffer {
  /** Lives as long as the page, so that text and undo survive another tab. */
  kept?: EditorState;
  mounted?: EditorView;
  /** The text that an example or a file gave; what differs from it is the user's own. */
  given: string;
  seenSeq: number;
}

const bufferOf = perSession((): EditorBuffer => ({ given: '', seenSeq: 0 }));

const text = (session: Session): string => {
  const buffer = bufferOf(session);
  return (buffer.mounted?.state ?? buffer.kept)?.doc.toString() ?? '';
};
const apply = (session: Session): void =>
  void applyText(session, text(session), session.view.getState().editorText?.title);

/** Offers a namespace, and to assume what the manifest expects from its cluster. */
function importText(session: Session): void {
  const name = /^[\w.-]+\.(ya?ml|json)$/.exec(session.view.getState().editorText?.title ?? '')?.[0] ?? 'manifest.yaml';
  openImport(session, { name: 'app', files: { [name]: text(session) }, named: [name] });
}

/** Writes and applies YAML; takes text from `view.editorText`. Loaded when its tab is first shown. */
export function Editor() {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const pane = useStore(editorStore(session), (state) => state.pane);
  const isCompose = useStore(outlineStore(session), ({ outline }) => isComposeText(outline?.text ?? ''));
  const mayTakeFocus = use(MayTakeFocus);
  useEffect(() => {
    if (host.current === null) return;
    const view = openEditor(bufferOf(session).kept ?? firstState(session), host.current);
    bufferOf(session).mounted = view;
    const take = (): void => {
      takeText(session, view);
      takeFocus(session, view);
    };
    if (!mayTakeFocus()) session.view.setState({ toWrite: false });
    take();
    readSoon(session, () => text(session));
    const stops = [session.view.subscribe(take), showNewRemarks(session, view)];
    return () => {
      for (const stop of stops) stop();
      bufferOf(session).kept = view.state;
      bufferOf(session).mounted = undefined;
      view.destroy();
      endApplied(session);
    };
  }, [session, mayTakeFocus]);
  return (
    <div className={styles.editor}>
      <div className={styles.writing}>
        <Toolbar />
        <div ref={host} className={styles.code} />
      </div>
      <div className={styles.aside}>
        <Coach advice={isCompose ? 'composeFile' : undefined} />
        <Punctuation />
        <DumpPane onImport={() => importText(session)} />
        {pane === 'examples' ? (
          <Gallery />
        ) : (
          <Results goTo={(line) => goTo(session, line)} onImport={() => importText(session)} />
        )}
      </div>
    </div>
  );
}

/** Explains a refused text that has a sign which only looks like YAML's. */
function Punctuation() {
  const session = useSession();
  const outcome = useStore(editorStore(session), (state) => state.outcome);
  const isRefused = outcome?.error !== undefined || outcome?.results?.some(({ verb }) => verb === 'failed');
  const found = isRefused ? lookalikeInYaml(text(session).split('\n')) : undefined;
  return found && <CommandCoach text={textOfLookalike(found)} />;
}

function Toolbar() {
  const session = useSession();
  const isApplying = useStore(editorStore(session), (state) => state.isApplying);
  const pane = useStore(editorStore(session), (state) => state.pane);
  const isLesson = useStore(editorStore(session), (state) => state.isLesson);
  const replaced = useStore(editorStore(session), (state) => state.replaced);
  const problem = useStore(editorStore(session), (state) => state.problem);
  const title = useView((state) => state.editorText?.title);
  return (
    <div className={styles.toolbar}>
      <Button small look="primary" icon="play" onClick={() => apply(session)}>
        {isLesson ? TEXT.playLesson : isApplying ? TEXT.applying : TEXT.apply}
      </Button>
      <span className={styles.keys}>
        <Kbd value={TEXT.applyKeys} />
      </span>
      {!isLesson && (
        <Button small look="plain" onClick={() => importText(session)}>
          {TEXT.withOptions}
        </Button>
      )}
      {!isLesson && <PreviewButton />}
      <Button
        small
        look="plain"
        aria-pressed={pane === 'examples'}
        onClick={() => editorStore(session).setState({ pane: pane === 'examples' ? 'result' : 'examples' })}
      >
        {pane === 'examples' ? TEXT.result : TEXT.examples}
      </Button>
      <OpenButton multiple accept=".yaml,.yml,.json,.tgz,text/*">
        {TEXT.open}
      </OpenButton>
      <OpenButton {...{ webkitdirectory: '' }}>{TEXT.openFolder}</OpenButton>
      {replaced !== undefined && (
        <Button small look="plain" onClick={() => restore(session, replaced)}>
          {TEXT.restore}
        </Button>
      )}
      <DraftsMenu
        drafts={manifestDrafts}
        label={TEXT.otherDrafts}
        heading={TEXT.keptDrafts(MOST_DRAFTS)}
        except={replaced}
        titleOf={titleOfDraft}
        onOpen={(draft) => restore(session, draft)}
      />
      <span className={styles.title}>{title}</span>
      {problem !== undefined && (
        <span role="alert" className={styles.problem}>
          {problem}
        </span>
      )}
      <StorageWarning work="manifest" />
    </div>
  );
}

function OpenButton({ children, ...input }: ComponentProps<'input'>): ReactNode {
  const file = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button small look="plain" onClick={() => file.current?.click()}>
        {children}
      </Button>
      <FileInput {...input} ref={file} />
    </>
  );
}

function firstState(session: Session): EditorState {
  const buffer = bufferOf(session);
  buffer.given = example('nginx-deployment').steps[0]?.text ?? '';
  return newEditorState(session, manifestDrafts.text ?? buffer.given, {
    apply: () => apply(session),
    changed: () => {
      endApplied(session);
      saveDraft(() => text(session));
      readSoon(session, () => text(session));
    },
  });
}

/** Puts a text that somebody else chose into the editor, once; what the user had written is not lost. */
function takeText(session: Session, view: EditorView): void {
  const buffer = bufferOf(session);
  const { editorText } = session.view.getState();
  if (editorText === null || editorText.seq === buffer.seenSeq) return;
  buffer.seenSeq = editorText.seq;
  if (text(session) === editorText.text) return;
  const replaced = ownText(session);
  buffer.given = editorText.text;
  editorStore(session).setState({ outcome: undefined, remarks: [], ...(replaced && { replaced }) });
  manifestDrafts.replace(editorText.text, replaced);
  replaceText(session, view, editorText.text);
}

/** The text in the editor, if the user has written any of it. */
function ownText(session: Session): string | undefined {
  const written = text(session);
  return written !== bufferOf(session).given && written.trim() !== '' ? written : undefined;
}

function endApplied({ view }: Session): void {
  if (view.getState().isApplied) view.setState({ isApplied: false });
}

function takeFocus(session: Session, view: EditorView): void {
  if (!session.view.getState().toWrite) return;
  session.view.setState({ toWrite: false });
  view.focus();
}

function restore(session: Session, draft: string): void {
  const buffer = bufferOf(session);
  if (buffer.mounted === undefined) return;
  manifestDrafts.replace(draft, ownText(session));
  replaceText(session, buffer.mounted, draft);
  editorStore(session).setState({ replaced: undefined, outcome: undefined, remarks: [] });
  buffer.mounted.focus();
}

function showNewRemarks(session: Session, view: EditorView): () => void {
  const { remarks } = editorStore(session).getState();
  if (remarks.length > 0) showRemarks(session, view, remarks);
  return editorStore(session).subscribe((state, before) => {
    if (state.remarks !== before.remarks) showRemarks(session, view, state.remarks);
  });
}

function goTo(session: Session, line: number): void {
  const buffer = bufferOf(session);
  if (buffer.mounted === undefined) return;
  goToLine(buffer.mounted, line);
  buffer.mounted.focus();
}
