import { undo } from '@codemirror/commands';
import { EditorView } from '@codemirror/view';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { itemsOf } from '../../../lessons/format/homework.ts';
import { fileNameOf } from '../../../lessons/homework/file-name.ts';
import { goToLine, markLines, newLessonState, openEditor, replaceText } from '../../features/editor/code-mirror.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import { StorageWarning, useIsSaved } from '../../kit/failures/StorageWarning.tsx';
import { TEXT as FAILURES } from '../../kit/failures/text.ts';
import { saveFile } from '../../kit/files.ts';
import { Tabs } from '../../kit/Tabs.tsx';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import type { View } from '../../session/view.ts';
import { playLesson } from '../guide/full-page.ts';
import { openHandout } from '../handout/lesson-files.ts';
import { draftingStore, draftText, keepDraft, openLessonEditor } from '../player/draft.ts';
import { lineIn, read } from '../player/reading.ts';
import { goTo } from '../player/runner.ts';
import { lessonStore } from '../player/store.ts';
import { TEXT as LESSON } from '../player/text.ts';
import { tightened } from '../player/tightened.ts';
import { Drafting } from './Drafting.tsx';
import { EarlierDrafts } from './EarlierDrafts.tsx';
import { FieldsPane } from './FieldsPane.tsx';
import styles from './lesson-editor.module.css';
import { StopList } from './StopList.tsx';
import { StopPreview } from './StopPreview.tsx';
import { stopsIn, withStops } from './stops-in-text.ts';
import { TEXT } from './text.ts';
import { useEarlySheet, usePreview } from './use-preview.ts';

const READ_AFTER_MS = 600;
const TABS = ['form', 'yaml'] as const;

export default function LessonEditor() {
  return useStore(draftingStore(useSession())).isDrafting ? <Drafting /> : <Editor />;
}

/** A lesson's stops, its text or one stop's fields, and what the stop at the cursor looks like. */
function Editor() {
  const session = useSession();
  const host = useRef<HTMLDivElement>(null);
  const [editor, setEditor] = useState<EditorView>();
  const [{ text, cursor }, setWritten] = useState({ text: draftText() ?? '', cursor: 0 });
  const [tab, setTab] = useState<(typeof TABS)[number]>('form');
  const [settled, setSettled] = useState(text);
  useEffect(() => {
    if (host.current === null) return;
    const state = newLessonState(draftText() ?? '', TEXT.text, ({ doc, selection }) => {
      const written = doc.toString();
      if (written !== draftText()) keepDraft(written);
      setWritten({ text: written, cursor: selection.main.head });
    });
    const opened = openEditor(state, host.current);
    const played = lessonStore(session).getState();
    const anchor = played.text === draftText() && stopsIn(played.text ?? '')[played.index]?.from;
    if (anchor) opened.dispatch({ selection: { anchor } });
    setEditor(opened);
    return () => opened.destroy();
  }, [session]);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), READ_AFTER_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const result = useMemo(() => read(settled), [settled]);
  // While the text has a mistake, the pictures stay.
  const [lesson, setLesson] = useState('lesson' in result ? result.lesson : undefined);
  if ('lesson' in result && result.lesson !== lesson) setLesson(result.lesson);
  const stops = useMemo(() => stopsIn(text), [text]);
  const stopAt = (offset: number): number => stops.findLastIndex(({ from }) => from <= offset);
  const chosen = Math.max(tab === 'form' && stops.length > 0 ? 0 : -1, stopAt(cursor));
  const { sheets, objections } = usePreview(lesson);
  const early = useEarlySheet(sheets[chosen]?.reached ? undefined : lesson, chosen);
  const remarks = useMemo(
    () =>
      'mistakes' in result
        ? result.mistakes.map(({ line, what }) => ({ line, message: what, severity: 'error' as const }))
        : [
            ...(objections ?? []).map(({ stop, path, text: what }) => ({
              line: lineIn(settled, `stops[${stop}].${path}`),
              what,
            })),
            ...result.notes,
          ].map(({ line, what }) => ({ line, message: what, severity: 'warning' as const })),
    [result, objections, settled],
  );
  useEffect(() => editor && markLines(editor, remarks), [editor, remarks]);
  const tightenings = useMemo(
    () => tightened(settled, 'lesson' in result && result.lesson === lesson ? (objections ?? []) : []).changes,
    [result, lesson, objections, settled],
  );

  const flawed = remarks.map(({ line }) => stopAt(text.split('\n', line).join('\n').length));
  const problems = remarks.filter((_, i) => Math.max(0, flawed[i] ?? 0) === chosen).map(({ message }) => message);
  const shown = lesson?.stops[Math.max(0, chosen)];
  const show = (anchor: number) => ({
    selection: { anchor },
    effects: EditorView.scrollIntoView(anchor, { y: 'start' }),
  });
  const arrange = (wanted: readonly (number | string)[], place: number): void => {
    const { cursor: anchor, ...changes } = withStops(text, wanted, place);
    editor?.dispatch({ changes, ...show(anchor) });
    setSettled(editor?.state.doc.toString() ?? text);
  };
  const isValid = 'lesson' in result;
  const isSaved = useIsSaved('lesson');
  const open = async (then: Partial<View>, place = 0): Promise<void> => {
    if ('mistakes' in read(text)) return setSettled(text);
    session.view.setState({ dialog: null, presenting: then.presenting ?? false });
    await playLesson(session, text);
    session.view.setState(then);
    if (then.presenting) reopenAfterPresenting(session, text);
    if (place > 0) await goTo(session, place);
  };
  return (
    <Dialog
      title={TEXT.title(lesson?.title ?? '')}
      closeLabel={isSaved ? TEXT.close : FAILURES.close}
      onClose={() => session.view.setState({ dialog: null })}
    >
      <div className={styles.editor}>
        <div className={`${styles.row} ${styles.tools}`}>
          <Button look="primary" icon="present" disabled={!isValid} onClick={() => void open({ presenting: true })}>
            {TEXT.present}
          </Button>
          <Button disabled={!isValid || chosen < 1} onClick={() => void open({ presenting: true }, chosen)}>
            {TEXT.presentFromHere}
          </Button>
          <Button icon="play" disabled={!isValid} onClick={() => void open({})}>
            {TEXT.play}
          </Button>
          <Button
            disabled={!isValid || itemsOf(result.lesson).length === 0}
            onClick={() => void open({ dialog: 'homework' })}
          >
            {TEXT.homework}
          </Button>
          <Button disabled={!isValid} onClick={() => void openHandout(session, { text })}>
            {TEXT.handout}
          </Button>
          <Button icon="save" onClick={() => saveFile(fileNameOf([lesson?.title ?? 'lesson'], 'yaml'), text)}>
            {TEXT.save}
          </Button>
          <Button look="plain" onClick={() => editor && undo(editor)}>
            {TEXT.undo}
          </Button>
          <EarlierDrafts onOpen={(draft) => editor && replaceText(session, editor, draft)} />
          <StorageWarning work="lesson" />
        </div>
        <StopList
          {...{ stops, lesson, chosen, flawed }}
          onChoose={(place) => editor?.dispatch(show(stops[place]?.from ?? 0))}
          onArrange={arrange}
        />
        <Tabs
          label={TEXT.fields.tabs}
          tabs={TABS.map((id) => ({ id, label: TEXT.fields[id] }))}
          selected={tab}
          onSelect={(id) => {
            setTab(id);
            editor?.dispatch(show(cursor));
          }}
        >
          <div ref={host} className={styles.text} hidden={tab !== 'yaml'} />
          {tab === 'form' && (
            <FieldsPane
              key={chosen}
              {...{ text, chosen }}
              onChange={(changes) => editor?.dispatch({ changes, selection: { anchor: changes.from } })}
            />
          )}
        </Tabs>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, also by keyboard. */}
        <section className={styles.preview} aria-label={TEXT.preview} tabIndex={0}>
          {tab === 'form' && problems.length > 0 && <p className={styles.problems}>{problems.join('\n\n')}</p>}
          {shown && (
            <StopPreview
              stop={shown}
              sheet={early ?? sheets[Math.max(0, chosen)]}
              waiting={objections ? TEXT.noPicture : TEXT.playing(1 + sheets.filter((sheet) => sheet?.reached).length)}
            />
          )}
        </section>
        <div role="status" className={styles.status}>
          {remarks.length === 0 && (objections ? TEXT.sound : TEXT.checking)}
          {remarks[0] && (
            <button type="button" onClick={() => editor && goToLine(editor, remarks[0]?.line ?? 1)}>
              {TEXT.remarks(remarks.length, remarks[0].line, remarks[0].message)}
            </button>
          )}
          {tightenings.length > 0 && text === settled ? (
            <span>
              <Button small look="primary" onClick={() => editor?.dispatch({ changes: tightenings })}>
                {LESSON.tighten(tightenings.length)}
              </Button>
            </span>
          ) : (
            tab === 'yaml' && <span>{TEXT.keys}</span>
          )}
        </div>
      </div>
    </Dialog>
  );
}

/** Leaving the presentation leads back to the editor, unless the teacher has opened something else meanwhile. */
function reopenAfterPresenting(session: Session, text: string): void {
  const unsubscribe = session.view.subscribe(({ presenting, dialog }) => {
    if (presenting) return;
    unsubscribe();
    if (dialog === null && lessonStore(session).getState().text === text) openLessonEditor(session);
  });
}
