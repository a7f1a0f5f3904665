import { useState } from 'react';
import { useStore } from 'zustand';
import { MAX_LESSON_BYTES } from '../../../lessons/format/lesson.ts';
import { SINGLE_FILE_SITE } from '../../../single-file/scope.ts';
import { SITE } from '../../../words/site-pages.ts';
import { BackupButtons, DeletionNotice } from '../../kit/backup/BackupControls.tsx';
import { StorageWarning } from '../../kit/failures/StorageWarning.tsx';
import { chooseFile } from '../../kit/files.ts';
import { readTextFile } from '../../kit/read-file.ts';
import { siteHas } from '../../kit/site-parts.ts';
import { Bar } from './Bar.tsx';
import { addressOf, type Catalogue, type Listing, OPERATOR_LESSONS, onShelf } from './catalogue.ts';
import { Done } from './Done.tsx';
import { Practise } from './Practise.tsx';
import { PROGRESS_BACKUP } from './progress/backup.ts';
import { type Progress, progress } from './progress/progress.ts';
import { hasBegun, Shelf } from './Shelf.tsx';
import { TEXT } from './text.ts';
import { Course, LessonList, WaysIn } from './WaysIn.tsx';

interface HomeProps {
  readonly catalogue: Catalogue;
  /** Plays the text of a lesson file. */
  onOpen?(text: string): void;
}

export function Home({ catalogue, onOpen }: HomeProps) {
  const lessons = useStore(progress, (state) => state.lessons);
  const chapters = onShelf(catalogue, 'chapters');
  const paths = onShelf(catalogue, 'paths');
  const due = catalogue.find(({ id }) => (lessons[id]?.dueAt ?? Number.POSITIVE_INFINITY) <= Date.now());
  return (
    <>
      <Bar />
      <main className="home">
        <header>
          <h1>{TEXT.heading}</h1>
          <p className="about">{TEXT.about}</p>
          <WaysIn catalogue={catalogue} lessons={lessons} />
          <a className="card" href="architecture.html">
            <b>{TEXT.architecture.title}</b> <span>{TEXT.architecture.about}</span>
          </a>
          {Object.values(lessons).some(({ isDone, solved }) => isDone || solved?.length) && (
            <DeletionNotice backup={PROGRESS_BACKUP} />
          )}
          {due && (
            <a className="card" href={`${due.id}.html#review`}>
              <b>{TEXT.review.title(due.title)}</b> <span>{TEXT.review.about}</span>
            </a>
          )}
          {catalogue.some(({ id, commands }) => commands && lessons[id]?.isDone) && (
            <a className="card" href="#cheat-sheet">
              <b>{TEXT.cheatSheet.title}</b> <span>{TEXT.cheatSheet.offer}</span>
            </a>
          )}
        </header>
        <Course name="basics" catalogue={catalogue} lessons={lessons} />
        <Course name="advanced" catalogue={catalogue} lessons={lessons} />
        <Shelf
          id="inside"
          title={TEXT.ways.chapters.title}
          about={TEXT.chaptersAbout}
          isOpen={hasBegun([...chapters, ...paths], lessons)}
        >
          <div className="inside">
            <LessonList shelf={chapters} lessons={lessons} />
            <section className="paths">
              <h3>{TEXT.paths}</h3>
              {paths.map((path) => (
                <Path key={path.id} path={path} lessons={lessons} />
              ))}
            </section>
          </div>
        </Shelf>
        <Course name="outages" catalogue={catalogue} lessons={lessons} />
        <Practise catalogue={catalogue} lessons={lessons} />
        <a
          className="card"
          href={lessons[OPERATOR_LESSONS.last]?.isDone ? '../index.html?operator' : addressOf(OPERATOR_LESSONS.first)}
        >
          <b>{TEXT.operator.title}</b> <span>{TEXT.operator.about}</span>
        </a>
      </main>
      <Own onOpen={onOpen} />
    </>
  );
}

function Path({ path: { id, title, minutes = 0 }, lessons }: { readonly path: Listing; readonly lessons: Progress }) {
  return (
    <a className="path" href={addressOf(id, lessons[id]?.stop)}>
      <b>{title}</b> {lessons[id]?.isDone ? <Done /> : <small>{TEXT.minutes(minutes)}</small>}
    </a>
  );
}

/** More is no lesson, whatever its encoding. */
const MOST_FILE_BYTES = 4 * MAX_LESSON_BYTES;

/** The reader's own files: progress, and lessons. */
function Own({ onOpen }: Pick<HomeProps, 'onOpen'>) {
  const [said, setSaid] = useState('');
  const open = async (file: File): Promise<void> => {
    const read = await readTextFile(file, MOST_FILE_BYTES);
    if ('problem' in read) setSaid(read.problem);
    else onOpen?.(read.text);
  };
  return (
    <footer className="own">
      <p>
        <StorageWarning work="progress">{TEXT.own.kept}</StorageWarning>
        <BackupButtons backup={PROGRESS_BACKUP} />
      </p>
      <p>
        {TEXT.own.teachers}
        <button type="button" onClick={() => chooseFile('.yaml,.yml', open)}>
          {TEXT.own.open}
        </button>
        <a href="../index.html?teach">{TEXT.own.write}</a>
        {siteHas('manual') && <a href="../manual/index.html">{TEXT.manual}</a>}
        {!SINGLE_FILE_SITE && (
          <button type="button" onClick={keepOffline}>
            {SITE.keepOffline}
          </button>
        )}
        <b role="status">{said}</b>
      </p>
    </footer>
  );
}

const keepOffline = (): void =>
  void import('../../kit/offline/whole-copy.tsx').then(({ askForWholeCopy }) => askForWholeCopy());
