import type { Command } from '../../../lessons/format/lesson.ts';
import { code, Prose } from '../../kit/Prose.tsx';

export function Commands({ title, commands }: { readonly title: string; readonly commands: readonly Command[] }) {
  return (
    <section className="commands">
      <h2>{title}</h2>
      <dl>
        {commands.map(({ run, text }) => (
          <div key={run}>
            <dt>
              <Prose text={text} />
            </dt>
            <dd>{code(run)}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
