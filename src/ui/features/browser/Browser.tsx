import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { translatedOutput } from '../../../words/output.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import { useAnswer } from '../../session/use-answer.ts';
import styles from './Browser.module.css';
import { type Answer, addressesIn, browse, browserStore } from './browse.ts';
import { TEXT } from './text.ts';

/** A page of the reader's app may load nothing. Its frame runs no scripts either. */
const LOADS_NOTHING = `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src data:"><base target="_blank">`;

/** Shows what an address of the laptop or the cluster answers. */
export function Browser(): ReactNode {
  const session = useSession();
  const { address, answer, isLoading } = useStore(browserStore(session));
  const [edited, setEdited] = useState<string>();
  const ports = useAnswer({ ask: 'laptop' }, useNow(500))?.ports ?? [];
  const known = [...new Set([...ports.map((port) => `localhost:${port}`), ...addressesIn(session)])];
  const go = (to: string): void => {
    setEdited(undefined);
    if (to.trim() !== '') void browse(session, to);
  };
  return (
    <div className={styles.browser}>
      <form
        className={styles.row}
        onSubmit={(event) => {
          event.preventDefault();
          go(edited ?? address);
        }}
      >
        <input
          aria-label={TEXT.address}
          placeholder="localhost:8080"
          value={edited ?? address}
          onChange={({ target }) => setEdited(target.value)}
          list="known-addresses"
          inputMode="url"
          autoCapitalize="off"
          spellCheck={false}
        />
        <datalist id="known-addresses">
          {known.map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
        <Button small type="submit">
          {answer === undefined || edited !== undefined ? TEXT.open : TEXT.reload}
        </Button>
      </form>
      <div className={styles.answer} aria-busy={isLoading} aria-live="polite">
        {answer !== undefined && <Answered answer={answer} />}
        {(answer === undefined || 'error' in answer) && !isLoading && (
          <div className={styles.choices}>
            {known.length === 0 && <p>{TEXT.empty}</p>}
            {known.map((one) => (
              <Button key={one} small onClick={() => go(one)}>
                {one}
              </Button>
            ))}
          </div>
        )}
      </div>
    </div>
  );
}

function Answered({ answer }: { readonly answer: Answer }): ReactNode {
  if ('error' in answer) return <p className={styles.failure}>{answer.error}</p>;
  const { status, isHtml, body, node } = answer;
  return (
    <>
      {node !== undefined && <p className={styles.choices}>{TEXT.atNode(node)}</p>}
      {!status.startsWith('2') && <p className={styles.failure}>{status}</p>}
      {isHtml ? (
        <iframe title={TEXT.page} sandbox="" srcDoc={LOADS_NOTHING + body} />
      ) : (
        <pre>{translatedOutput(body)}</pre>
      )}
    </>
  );
}
