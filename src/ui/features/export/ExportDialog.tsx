import { type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { FONT_FACES } from '../../../export/fonts.ts';
import { type MovieFormat, pngOf, svgOf } from '../../../export/index.ts';
import { THEMES, type Theme } from '../../../export/palette.ts';
import { README_WIDTH } from '../../../model/sizes.ts';
import type { Size } from '../../../scene/geometry.ts';
import { Button } from '../../kit/Button.tsx';
import { Dialog } from '../../kit/Dialog.tsx';
import form from '../../kit/Form.module.css';
import { useSession } from '../../session/context.ts';
import { preferences } from '../../session/preferences.ts';
import { useHasOwnApp, useMirror } from '../../session/selectors.ts';
import { useRoom } from '../../stage/Diagram.tsx';
import { lessonStore } from '../lesson/store.ts';
import styles from './export.module.css';
import { openHandout, singleFileOf } from './lesson-files.ts';
import { record, type Scope } from './record.ts';
import { TEXT } from './text.ts';
import { usePicture } from './use-picture.ts';
import { type Saving, useSaving } from './use-saving.ts';

/** These include the caption. */
const SIZES = { slide: { width: 1280, height: 720 }, column: { width: 800, height: 660 } } as const;
const CAPTION_HEIGHT = 96;

export default function ExportDialog(): ReactNode {
  const session = useSession();
  const [onScreen] = useState(stageSize);
  const { room } = useRoom(onScreen);
  const [sizeName, setSizeName] = useState<keyof typeof TEXT.sizes>('screen');
  const [subject, setSubject] = useState<keyof typeof TEXT.subjects>(useHasOwnApp() ? 'diagram' : 'view');
  const [theme, setTheme] = useState(shownTheme);
  const [hasCaption, setHasCaption] = useState(true);
  const [hasSettings, setHasSettings] = useState(true);
  const sizeBeside = (captionHeight: number): Size =>
    sizeName === 'screen' ? room : { ...SIZES[sizeName], height: SIZES[sizeName].height - captionHeight };
  const captionHeight = hasCaption ? CAPTION_HEIGHT : 0;
  const isDiagram = subject === 'diagram';
  const alone = isDiagram && sizeName === 'screen' ? { ...room, width: README_WIDTH } : sizeBeside(0);
  const diagram = hasSettings ? 'diagram' : 'diagram/plain';
  const picture = usePicture(alone, sizeBeside(captionHeight), isDiagram ? diagram : undefined);
  const caption = hasCaption ? picture?.caption : undefined;
  const mermaid = picture?.scene.mermaid;
  const title = TEXT.pictureOf(picture?.view ?? '');
  const svg = useMemo(
    () => picture && svgOf(picture.scene, { title, theme, caption, captionHeight, fontFaces: FONT_FACES }),
    [picture, title, theme, caption, captionHeight],
  );

  const lesson = useStore(lessonStore(session), (state) => state.lesson);
  const hasStory = useStore(session.story, ({ story }) => story !== undefined);
  const hasActs = useMirror('record', () => session.mirror.record.marks.length > 0);
  const scopes = (['lesson', 'story', 'run'] as const).filter((_, i) => [lesson, hasStory, hasActs][i]);
  const [wanted, setScope] = useState<Scope>();
  const scope = wanted ?? scopes[0];

  const { saving, save, cancel } = useSaving();
  const name = `orrery ${picture?.view}`;
  const saveMovie = (format: MovieFormat): Promise<void> =>
    save(scope === 'lesson' && lesson ? lesson.title : 'orrery story', (signal, onProgress) => {
      onProgress(0);
      const size = sizeBeside(captionHeight);
      return record(session, scope as Scope, { format, size, captionHeight, theme, signal, onProgress });
    });
  // A button that is disabled while it has the focus would lose it.
  const busy = { 'aria-disabled': saving.done !== undefined };
  return (
    <Dialog title={TEXT.title} closeLabel={TEXT.close} onClose={() => session.view.setState({ dialog: null })}>
      <div className={form.form}>
        <Preview svg={svg} isTall={isDiagram} />
        {picture?.scene.advice && <p className={form.note}>{picture.scene.advice}</p>}
        <div className={styles.options}>
          <Select label={TEXT.subject} names={TEXT.subjects} value={subject} onChange={setSubject} />
          <Select label={TEXT.size} names={TEXT.sizes} value={sizeName} onChange={setSizeName} />
          <Select label={TEXT.theme} names={TEXT.themes} value={theme} onChange={setTheme} />
          {isDiagram && (
            <label className={form.check}>
              <input type="checkbox" checked={hasSettings} onChange={({ target }) => setHasSettings(target.checked)} />
              {TEXT.withSettings}
            </label>
          )}
          {!isDiagram && (picture?.caption ?? scope) && (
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
          {mermaid && (
            <Button {...busy} onClick={() => save(name, () => new Blob([mermaid], { type: 'text/vnd.mermaid' }))}>
              {TEXT.mermaid}
            </Button>
          )}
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

function shownTheme(): Theme {
  const chosen = THEMES.find((theme) => theme === preferences.getState().theme);
  return chosen ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light');
}

const svgBlob = (svg: string): Blob => new Blob([svg], { type: 'image/svg+xml' });

/** It shows the very file that is saved. */
function Preview({ svg, isTall }: { readonly svg: string | undefined; readonly isTall: boolean }): ReactNode {
  const [url, setUrl] = useState<string>();
  useEffect(() => {
    if (svg === undefined) return;
    const made = URL.createObjectURL(svgBlob(svg));
    setUrl(made);
    return () => URL.revokeObjectURL(made);
  }, [svg]);
  return (
    <div className={styles.preview} data-tall={isTall}>
      {url && <img src={url} alt={TEXT.preview} />}
    </div>
  );
}

interface SelectProps<Value extends string> {
  readonly label: string;
  readonly isLabelHidden?: boolean;
  readonly names: Readonly<Record<Value, string>>;
  readonly only?: readonly Value[];
  readonly value: Value;
  onChange(value: NoInfer<Value>): void;
}

function Select<Value extends string>({
  label,
  isLabelHidden,
  names,
  only,
  value,
  onChange,
}: SelectProps<Value>): ReactNode {
  const id = useId();
  return (
    <span className={styles.select}>
      <label htmlFor={id} className={isLabelHidden ? 'visually-hidden' : undefined}>
        {label}
      </label>
      <select id={id} className={form.input} value={value} onChange={({ target }) => onChange(target.value as Value)}>
        {(only ?? (Object.keys(names) as Value[])).map((one) => (
          <option key={one} value={one}>
            {names[one]}
          </option>
        ))}
      </select>
    </span>
  );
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
