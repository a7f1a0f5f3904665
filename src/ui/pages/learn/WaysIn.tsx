import { Icon } from '../../kit/icons.tsx';
import { addressOf, type Catalogue, onShelf } from './catalogue.ts';
import { Done } from './Done.tsx';
import type { Progress } from './progress/progress.ts';
import { hasBegun, Shelf } from './Shelf.tsx';
import { TEXT } from './text.ts';
import { WayPicture } from './WayPicture.tsx';

/** Each way in is a shelf of the course, and a section further down the page. */
const WAYS = [
  ['basics', 'new'],
  ['chapters', 'inside'],
  ['outages', 'outages'],
  ['challenges', 'fix-it'],
] as const;

const doneOf = (shelf: Catalogue, lessons: Progress): number => shelf.filter(({ id }) => lessons[id]?.isDone).length;

/** The ways into Learn, each with the reader's progress and the lesson to take next. */
export function WaysIn({ catalogue, lessons }: { readonly catalogue: Catalogue; readonly lessons: Progress }) {
  return (
    <div className="ways-in">
      {WAYS.map(([name, section]) => {
        const { title, about, count } = TEXT.ways[name];
        const shelf = onShelf(catalogue, name);
        const done = doneOf(shelf, lessons);
        const next = shelf.find(({ id }) => !lessons[id]?.isDone);
        const stop = next && lessons[next.id]?.stop;
        return (
          <div key={name} data-leads={name === 'basics' || hasBegun(shelf, lessons)}>
            <a href={`#${section}`}>
              <WayPicture name={name} />
              <b>{title}</b> <span>{about}</span>{' '}
              <small>
                {count(done, shelf.length)} <Icon name="chevronDown" size={14} />
              </small>
            </a>
            <progress value={done} max={shelf.length} aria-label={count(done, shelf.length)} />
            {next && (
              <a className="press" href={addressOf(next.id, stop)}>
                <Icon name="play" size={14} />{' '}
                {done > 0 || stop ? TEXT.goOnWith(next.title) : TEXT.startWith(next.title)}
              </a>
            )}
          </div>
        );
      })}
    </div>
  );
}

const COURSES = {
  basics: { id: 'new', title: TEXT.ways.basics.title, about: TEXT.basicsAbout },
  advanced: { id: 'further', ...TEXT.advanced },
  outages: { id: 'outages', title: TEXT.ways.outages.title, about: TEXT.outagesAbout },
};

interface CourseProps {
  readonly name: keyof typeof COURSES;
  readonly catalogue: Catalogue;
  readonly lessons: Progress;
}

/** The lessons of a course, in their order. */
export function Course({ name, catalogue, lessons }: CourseProps) {
  const shelf = onShelf(catalogue, name);
  if (shelf.length === 0) return null;
  return (
    <Shelf {...COURSES[name]} isOpen={name === 'basics' || hasBegun(shelf, lessons)}>
      <LessonList shelf={shelf} lessons={lessons} />
    </Shelf>
  );
}

export function LessonList({ shelf, lessons }: { readonly shelf: Catalogue; readonly lessons: Progress }) {
  const next = shelf.find(({ id }) => !lessons[id]?.isDone);
  return (
    <ol className="basics">
      {shelf.map(({ id, title, tagline, minutes = 0 }, i) => (
        <li key={id}>
          <a href={addressOf(id, lessons[id]?.stop)} data-next={id === next?.id}>
            <i>{lessons[id]?.isDone ? <Done /> : i + 1}</i> <b>{title}</b>{' '}
            <small>{lessons[id]?.earned?.length ? `★ ${lessons[id].earned.length}` : TEXT.minutes(minutes)}</small>{' '}
            <span>{tagline}</span>
          </a>
        </li>
      ))}
    </ol>
  );
}
