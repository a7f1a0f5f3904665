import type { ReactNode } from 'react';
import type { FailedAttempt } from '../../../lessons/format/tasks.ts';
import { TEXT, textOfFailure } from '../../../lessons/homework/attempt-text.ts';
import { Button } from '../../kit/Button.tsx';
import { Prose } from '../../kit/Prose.tsx';
import { useSession } from '../../session/context.ts';
import styles from './FailureNotice.module.css';
import { restartStop } from './runner.ts';

/** Says why an attempt does not pass, and offers to go back to the start of the stop. */
export function FailureNotice({ failure }: { readonly failure: FailedAttempt | undefined }): ReactNode {
  const session = useSession();
  if (failure === undefined) return null;
  const text = textOfFailure(failure);
  const rewind = (button: HTMLElement): void => {
    // The button is about to go, and a keyboard should not have to start from the top of the page.
    const around = button.parentElement?.parentElement;
    around?.setAttribute('tabindex', '-1');
    around?.focus();
    void restartStop(session);
  };
  return (
    <div key={text} role="alert" ref={uncover} className={styles.failure} data-tone="bad">
      <p>
        <Prose text={text} />
      </p>
      <Button small icon="history" onClick={({ currentTarget }) => rewind(currentTarget)}>
        {TEXT.rewind}
      </Button>
    </div>
  );
}

const uncover = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });
