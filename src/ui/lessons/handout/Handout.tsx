import { type ReactNode, useEffect, useLayoutEffect, useState } from 'react';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { SEED } from '../../kit/address.ts';
import { Button } from '../../kit/Button.tsx';
import form from '../../kit/Form.module.css';
import { LanguageSwitch } from '../../kit/LanguageSwitch.tsx';
import { useStyleSheet } from '../../kit/use-style-sheet.ts';
import { preferences, showTheme } from '../../session/preferences.ts';
import { askedVersion } from '../player/asked-version.ts';
import { lessonOfAddress } from '../player/source.ts';
import styles from './handout.module.css';
import { Answer, hasAnswer, StopSheet } from './StopSheet.tsx';
import { drawSheets, type HandoutPage } from './sheets.ts';
import { TEXT } from './text.ts';

/** Other pages are as high as the window, and would be cut off after one sheet of paper. */
const FLOWING = `html, body, body > div:first-child { height: auto; overflow: visible; display: block }
@media print { :root { font-size: 100% } html, body { background: none } }
@page { margin: 14mm }`;

/** A lesson as a page to print. Without a `lesson` it is the one that the address names. */
export default function Handout({ lesson: given }: { readonly lesson?: Lesson }): ReactNode {
  useStyleSheet(FLOWING);
  // Paper is white, whatever theme the reader has.
  useLayoutEffect(() => {
    showTheme(document.documentElement, 'light');
    return () => showTheme(document.documentElement, preferences.getState().theme);
  }, []);
  const { lesson, sheets, done, problem } = useSheets(given);
  const [chosen, setPlace] = useState<keyof typeof TEXT.places>();
  // The audience of a lecture should not find the answers beside its questions.
  const place = chosen ?? (lesson?.stops.some(({ minutes }) => minutes) ? 'last' : 'beside');
  const [hasNotes, setHasNotes] = useState(false);
  const isAsking = sheets.some(hasAnswer);
  const { hash, pathname, search } = location;
  return (
    <div className={styles.handout}>
      <header className={styles.tools}>
        <a href={pathname + search + hash.replace(/[#&]handout/, '')}>{TEXT.back}</a>
        {done !== undefined && <progress aria-label={TEXT.drawing} value={done} />}
        {isAsking && (
          <label>
            {TEXT.answers}
            <select
              className={form.input}
              value={place}
              onChange={({ target }) => setPlace(target.value as typeof place)}
            >
              {Object.entries(TEXT.places).map(([value, name]) => (
                <option key={value} value={value}>
                  {name}
                </option>
              ))}
            </select>
          </label>
        )}
        {sheets.some(({ stop }) => stop.notes) && (
          <label>
            <input type="checkbox" checked={hasNotes} onChange={({ target }) => setHasNotes(target.checked)} />
            {TEXT.withNotes}
          </label>
        )}
        <LanguageSwitch />
        <Button look="primary" disabled={done !== undefined || lesson === undefined} onClick={() => print()}>
          {TEXT.print}
        </Button>
        {problem && <p role="alert">{problem}</p>}
      </header>
      {lesson && (
        <main className={styles.paper}>
          <h1>
            {lesson.title} <span>{lesson.tagline}</span>
          </h1>
          {lesson.description && <p>{lesson.description}</p>}
          {sheets.map((sheet, i) => (
            <StopSheet
              key={sheet.stop.name}
              number={i + 1}
              sheet={sheet}
              showsAnswer={place === 'beside'}
              hasNotes={hasNotes}
            />
          ))}
          {place === 'last' && isAsking && (
            <section className={styles.key}>
              <h2>{TEXT.answers}</h2>
              {sheets.map(
                (sheet, i) => hasAnswer(sheet) && <Answer key={sheet.stop.name} number={i + 1} sheet={sheet} />,
              )}
            </section>
          )}
          <footer>{TEXT.credit}</footer>
        </main>
      )}
    </div>
  );
}

interface Drawn {
  readonly lesson?: Lesson;
  readonly sheets: readonly HandoutPage[];
  /** From 0 to 1, while pictures are still to come. */
  readonly done?: number;
  readonly problem?: string;
}

function useSheets(given: Lesson | undefined): Drawn {
  const [drawn, setDrawn] = useState<Drawn>({ sheets: [], done: 0 });
  useEffect(() => {
    const leaving = new AbortController();
    const set = (changes: Partial<Drawn>): void => {
      if (!leaving.signal.aborted) setDrawn((old) => ({ ...old, ...changes }));
    };
    const draw = async (): Promise<string | undefined> => {
      const lesson = given ?? (await lessonInAddress());
      if (typeof lesson === 'string') return lesson;
      document.title = TEXT.title(lesson.title);
      set({ lesson, sheets: lesson.stops.map((stop) => ({ stop })) });
      const { seed = lesson.cluster?.seed } = SEED.read(new URLSearchParams(location.search).get('seed') ?? '') ?? {};
      const { version = lesson.cluster?.version, problems } = askedVersion();
      await drawSheets(
        { ...lesson, cluster: { ...lesson.cluster, seed, version } },
        (sheets, done) => set({ sheets, done }),
        leaving.signal,
      );
      return problems[0];
    };
    void draw()
      .catch((error: Error) => TEXT.noPictures(error.message))
      .then((problem) => set({ problem, done: undefined }));
    return () => leaving.abort();
  }, [given]);
  return drawn;
}

/** The lesson, or why there is none. */
async function lessonInAddress(): Promise<Lesson | string> {
  const found = await lessonOfAddress(location.href);
  if ('problem' in found) return found.problem;
  if (typeof found.source !== 'string') return found.source;
  const read = (await import('../player/reading.ts')).read(found.source);
  return 'lesson' in read ? read.lesson : read.mistakes.map(({ message }) => message).join(' ');
}
