import type { Lesson } from '../../../lessons/format/lesson.ts';
import type { PageData } from './catalogue.ts';
import { TEXT } from './text.ts';

/** Links to the chapters that explain the machinery behind a lesson. */
export function ExplainedIn({ data, lesson }: { readonly data: PageData; readonly lesson: Lesson }) {
  const chapters = (lesson.explainedIn ?? []).flatMap((name) => data.catalogue.find(({ id }) => id === name) ?? []);
  if (chapters.length === 0) return null;
  return (
    <nav className="explained" aria-label={TEXT.explainedIn}>
      <h2>{TEXT.explainedIn}</h2>
      {chapters.map(({ id, title, tagline, description }) => (
        <a key={id} className="card" href={`${id}.html`}>
          <b>{title}</b> <span>{tagline ?? description}</span>
        </a>
      ))}
    </nav>
  );
}
