import { useStore } from 'zustand';
import { Article } from './Article.tsx';
import { Commands } from './Commands.tsx';
import { addressOf, type Catalogue } from './catalogue.ts';
import { progress } from './progress/progress.ts';
import { TEXT } from './text.ts';

/** The commands of all finished lessons, to print. */
export function CheatSheet({ catalogue }: { readonly catalogue: Catalogue }) {
  const lessons = useStore(progress, (state) => state.lessons);
  const all = catalogue.filter(({ commands }) => commands !== undefined);
  const done = all.filter(({ id }) => lessons[id]?.isDone);
  const next = all.find((one) => !done.includes(one));
  return (
    <Article title={TEXT.cheatSheet.title}>
      <p className="about">{TEXT.cheatSheet.about(done.length, all.length)}</p>
      <p className="ways">
        {done.length > 0 && (
          <button type="button" className="press" onClick={() => print()}>
            {TEXT.cheatSheet.print}
          </button>
        )}
        {next && <a href={addressOf(next.id, lessons[next.id]?.stop)}>{TEXT.end.next(next.title)}</a>}
      </p>
      <div className="cheat-sheet">
        {done.map(({ id, title, commands = [] }) => (
          <Commands key={id} title={title} commands={commands} />
        ))}
      </div>
    </Article>
  );
}
