import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { FONT_FACES } from '../../../../client/export/fonts.ts';
import { type MovieFormat, pngOf, svgOf } from '../../../../client/export/index.ts';
import type { Size } from '../../../../scene/kit/geometry.ts';
import styles from '../../../features/export/export.module.css';
import { shownTheme, svgBlob, useSvgUrl } from '../../../features/export/preview.ts';
import { Select } from '../../../features/export/Select.tsx';
import { TEXT } from '../../../features/export/text.ts';
import { usePicture } from '../../../features/export/use-picture.ts';
import { type Saving, useSaving } from '../../../features/export/use-saving.ts';
import { Button } from '../../../kit/Button.tsx';
import { Dialog } from '../../../kit/Dialog.tsx';
import form from '../../../kit/Form.module.css';
import { openHandout, singleFileOf } from '../../../lessons/handout/lesson-files.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { useSession } from '../../../session/context.ts';
import { useMirror } from '../../../session/selectors.ts';
import { useReaderFocus, useRoom } from '../../../stage/Diagram.tsx';
import { record, type Scope } from './record.ts';

/** These include the caption. */
const SIZES = { slide: { width: 1280, height: 720 }, column: { width: 800, height: 660 } } as const;
const CAPTION_HEIGHT = 96;

export default function ExportDialog(): ReactNode {
  const session = useSession();
  const [onScreen] = useState(stageSize);
  const { room } = useRoom(onScreen);
  const [sizeName, setSizeName] = useState<keyof typeof TEXT.sizes>('screen');
  const [theme, setTheme] = useState(shownTheme);
  const [hasCaption, setHasCaption] = useState(true);
  const sizeBeside = (captionHeight: number): Size =>
    sizeName === 'screen' ? room : { ...SIZES[sizeName], height: SIZES[sizeName].height - captionHeight };
  const captionHeight = hasCaption ? CAPTION_HEIGHT : 0;
  const picture = usePicture(sizeBeside(0), sizeBeside(captionHeight));
  const caption = hasCaption ? picture?.caption : undefined;
  const title = TEXT.pictureOf(picture?.view ?? '');
  const svg = useMemo(
    () => picture && svgOf(picture.scene, { title, theme, caption, captionHeight, fontFaces: FONT_FACES }),
    [picture, title, theme, caption, captionHeight],
  );
  const url = useSvgUrl(svg);

  const lesson = useStore(lessonStore(session), (state) => state.lesson);
  const hasStory = useStore(session.story, ({ story }) => story !== undefined);
  const hasActs = useMirror('record', () => session.mirror.record.marks.length > 0);
  const scopes = (['lesson', 'story', 'run'] as const).filter((_, i) => [lesson, hasStory, hasActs][i]);
  const [wanted, setScope] = useState<Scope>();
  const scope = wanted ?? scopes[0];

  const shown = useReaderFocus(false);
  const { saving, save, cancel } = useSaving();
  const name = `orrery ${picture?.view}`;
  const saveMovie = (format: MovieFormat): Promise<void> =>
    save(scope === 'lesson' && lesson ? lesson.title : 'orrery story', (signal, onProgress) => {
      onProgress(0);
      const size = sizeBeside(captionHeight);
      return record(session, scope as Scope, shown, { format, size, captionHeight, theme, signal, onProgress });
    });
  // A button that is disabled while it has the focus would lose it.
  const busy = { 'aria-disabled': saving.done !== undefined };
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} onClose={() => session.view.setState({ dialog: null })}>
      <div className={form.form}>
        <div className={styles.preview}>{url && <img src={url} alt={TEXT.preview} />}</div>
        <div className={styles.options}>
          <Select label={TEXT.size} names={TEXT.sizes} value={sizeName} onChange={setSizeName} />
          <Select label={TEXT.theme} names={TEXT.themes} value={theme} onChange={setTheme} />
          {(picture?.caption ?? scope) && (
            <label className={form.check}>
              <input type="checkbox" checked={hasCaption} onChange={({ target }) => setHasCaption(target.checked)} />
              {TEXT.withCaption}
            </label>
          )}
        </div>
        <Section title={TEXT.picture} hint={TEXT.pictureHint}>
          <Button {...busy} onClick={() => svg && save(name, () => svgBlob(svg))}>
            {TEXT.svg}
          </Button>
          <Button
            {...busy}
            onClick={() => picture && save(name, () => pngOf(picture.scene, { theme, caption, captionHeight }))}
          >
            {TEXT.png}
          </Button>
        </Section>
        <Section title={TEXT.diagram} hint={TEXT.diagramHint}>
          <Button onClick={() => session.view.setState({ dialog: 'edit-calls' })}>{TEXT.openDiagram}</Button>
        </Section>
        <Section title={TEXT.story} hint={scope ? TEXT.storyHint : TEXT.noStory}>
          {scope && scopes.length > 1 && (
            <Select
              label={TEXT.scope}
              isLabelHidden
              names={TEXT.scopes}
              only={scopes}
              value={scope}
              onChange={setScope}
            />
          )}
          <Button {...busy} disabled={!scope} onClick={() => saveMovie('video')}>
            {TEXT.video}
          </Button>
          <Button {...busy} disabled={!scope} onClick={() => saveMovie('gif')}>
            {TEXT.gif}
          </Button>
        </Section>
        {lesson && (
          <Section title={TEXT.lesson} hint={TEXT.lessonHint}>
            <Button onClick={() => openHandout(session)}>{TEXT.handout}</Button>
          </Section>
        )}
        <Section title={TEXT.singleFile} hint={lesson ? TEXT.singleFileWith(lesson.title) : TEXT.singleFileHint}>
          <Button {...busy} onClick={() => save(lesson?.title ?? 'orrery', (signal) => singleFileOf(session, signal))}>
            {TEXT.html}
          </Button>
        </Section>
        <Status saving={saving} onCancel={cancel} />
      </div>
    </Dialog>
  );
}

function stageSize(): Size {
  const stage = document.querySelector('[data-stage] [role=application]');
  return stage?.clientHeight ? { width: stage.clientWidth, height: stage.clientHeight } : SIZES.slide;
}

function Section({ title, hint, children }: { title: string; hint: string; children: ReactNode }): ReactNode {
  return (
    <section className={styles.section}>
      <div>
        <h3>{title}</h3>
        <p className={form.note}>{hint}</p>
      </div>
      {children}
    </section>
  );
}

function Status({ saving: { done, message, isError }, onCancel }: { saving: Saving; onCancel(): void }): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const isBusy = done !== undefined;
  // Cancel takes the focus, and gives it back when it goes.
  useEffect(() => {
    if (!isBusy) return;
    const before = document.activeElement as HTMLElement | null;
    element.current?.querySelector('button')?.focus();
    return () => before?.focus();
  }, [isBusy]);
  return (
    <div ref={element} className={styles.status} data-empty={!isBusy && message === undefined}>
      <p role="status" className={isError ? form.error : undefined}>
        {isBusy ? TEXT.recording : message}
      </p>
      {isBusy && <progress aria-label={TEXT.recording} value={done} />}
      {isBusy && <Button onClick={onCancel}>{TEXT.cancel}</Button>}
    </div>
  );
}
