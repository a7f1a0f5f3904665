import type { ReactNode } from 'react';
import type { AppLine } from '../../../health/apps/line.ts';
import { sentence, TEXT } from '../../../health/text.ts';
import { say } from '../../../words/index.ts';
import { useSession } from '../../session/context.ts';
import { selectObject } from '../../session/view.ts';
import { Questions } from '../pictures/Questions.tsx';
import { questionOfProblem } from '../pictures/questions-about.ts';
import { TEXT as REQUESTS } from '../requests/text.ts';
import styles from './Apps.module.css';

/** More are counted only. */
const MOST_LINES = 30;

/** Each problem, with the question whose picture shows it. */
export default function AppLines({ lines, close }: { readonly lines: readonly AppLine[]; close(): void }): ReactNode {
  const session = useSession();
  return (
    <ul className={styles.list}>
      {lines.slice(0, MOST_LINES).map(({ of, to, brief, why, failure }) => (
        <li key={of}>
          <button
            type="button"
            className={styles.line}
            onClick={() => {
              close();
              if (to !== '') selectObject(session, to);
            }}
          >
            <b>{sentence(say(brief))}</b>
            <span>{failure === undefined ? say(why) : TEXT.lastFailure(REQUESTS.failure(failure))}</span>
          </button>
          <Questions questions={questionOfProblem(session.mirror, why, of, to)} onOpen={close} />
        </li>
      ))}
      {lines.length > MOST_LINES && <li>{TEXT.notShown(lines.length - MOST_LINES)}</li>}
    </ul>
  );
}
