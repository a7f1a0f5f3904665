import type { ReactNode } from 'react';
import type { Question } from '../../../own-app/report/questions.ts';
import { plain, TEXT } from '../../../own-app/report/words.ts';
import { useSession } from '../../session/context.ts';
import styles from './Drill.module.css';
import { Prose, ProseList } from './Prose.tsx';
import { reveal, roleIdOf, SETTINGS_ID } from './reveal.ts';
import { confirmAssumptions } from './store.ts';
import { PAGE } from './text.ts';

const BY_ROLE: readonly Question['id'][] = ['role', 'volume', 'memory', 'majority'];
const BY_CONFIRMING: readonly Question['id'][] = [
  'provided',
  'prepared',
  'listens',
  'healthy',
  'writes',
  'loopback',
  'literal',
  'idle',
  'address',
  'isolated',
];
/** No form of the drill answers these. */
const BY_MANIFEST: readonly Question['id'][] = [
  'missing',
  'held',
  'operator',
  'doubled',
  'labels',
  'custom',
  'stop',
  'budgets',
];

export function Questions({ questions }: { readonly questions: readonly Question[] }): ReactNode {
  if (questions.length === 0) return null;
  return (
    <section>
      <h3>{TEXT.questions.title}</h3>
      <ul>
        {questions.map((one) => (
          <li key={one.id}>
            <Prose>{one.question}</Prose> <Answer {...one} />
            <ProseList items={one.found} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Confirms an assumption, or leads to the form that answers the question. */
function Answer({ id, about, answer }: Question): ReactNode {
  const session = useSession();
  if (BY_MANIFEST.includes(id)) return <Prose>{answer}</Prose>;
  const confirms = BY_CONFIRMING.includes(id);
  const form = BY_ROLE.includes(id) ? roleIdOf(about[0] ?? '') : SETTINGS_ID;
  return (
    <button
      type="button"
      className={styles.link}
      title={plain(answer)}
      onClick={() => (confirms ? confirmAssumptions(session, about) : reveal(form))}
    >
      {confirms ? PAGE.confirm : PAGE.answer}
    </button>
  );
}
