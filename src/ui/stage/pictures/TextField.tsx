import type { ReactNode } from 'react';
import type { Action, Box } from '../../../scene/kit/scene.ts';
import { useSession } from '../../session/context.ts';
import { setChoice } from '../../session/view.ts';
import styles from './pictures.module.css';

interface TextFieldProps {
  readonly box: Box;
  readonly action: Extract<Action, { do: 'type' }>;
  perform(action: Action): void;
}

/** A line of text in a picture. The view sees each key, and Enter performs the acts that it has made of the text. */
export function TextField({ box: { id, x, y, width, height, label }, action, perform }: TextFieldProps): ReactNode {
  const session = useSession();
  return (
    <input
      className={`nopan ${styles.field}`}
      style={{ left: x, top: y, width, height, fontSize: action.size }}
      data-part={id}
      aria-label={label}
      value={action.value}
      maxLength={200}
      spellCheck={false}
      autoCapitalize="off"
      enterKeyHint="go"
      onChange={({ target }) => setChoice(session, action.name, target.value)}
      onKeyDown={(event) => {
        if (event.key === 'Enter') perform(action);
        else if (event.key === 'Escape') setChoice(session, action.name, undefined);
      }}
    />
  );
}
