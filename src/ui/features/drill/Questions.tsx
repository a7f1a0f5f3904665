import type { ReactNode } from 'react';
import type { Question } from '../../../own-app/report/questions.ts';
import { plain, TEXT } from '../../../own-app/report/words.ts';
import styles from './Drill.module.css';
import { Prose } from './Prose.tsx';
import { reveal, roleIdOf, SETTINGS_ID } from './reveal.ts';
import { PAGE } from './text.ts';

const BY_ROLE: readonly Question['id'][] = ['role', 'volume', 'majority'];
/** No form of the drill answers these. */
const BY_MANIFEST: readonly Question['id'][] = ['missing', 'held', 'operator', 'doubled', 'labels', 'custom', 'stop'];

/** Each leads to the form that answers it. */
export function Questions({ questions }: { readonly questions: readonly Question[] }): ReactNode {
  if (questions.length === 0) return null;
  return (
    <section>
      <h3>{TEXT.questions.title}</h3>
      <ul>
        {questions.map(({ id, about: [first = ''], question, answer }) => (
          <li key={id}>
            <Prose>{question}</Prose>{' '}
            {BY_MANIFEST.includes(id) ? (
              <Prose>{answer}</Prose>
            ) : (
              <button
                type="button"
                className={styles.link}
                title={plain(answer)}
                onClick={() => reveal(BY_ROLE.includes(id) ? roleIdOf(first) : SETTINGS_ID)}
              >
                {PAGE.answer}
              </button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
