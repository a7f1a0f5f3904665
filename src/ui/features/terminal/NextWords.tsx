import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '../../kit/Button.tsx';
import { codeInTask, numbersInTask } from '../../kit/task-words.ts';
import { useSession } from '../../session/context.ts';
import { nextWords } from './next-words.ts';
import styles from './Terminal.module.css';
import { TEXT } from './text.ts';

interface NextWordsProps {
  readonly terminal: string;
  /** What stands before the caret. */
  readonly line: string;
  onWord(word: string): void;
  onEarlier(): void;
  onErase(): void;
  onEnter(): void;
}

/** A touch screen has no Tab key and no arrows, so a command is put together from buttons there. */
export function NextWords({ terminal: id, line, onWord, onEarlier, onErase, onEnter }: NextWordsProps): ReactNode {
  const { source } = useSession();
  const [found, setFound] = useState<{ readonly line: string; readonly words: readonly string[] }>();
  useEffect(() => {
    const complete = async (text: string) =>
      (line !== '' && (await source.query({ ask: 'completions', id, line: text }))) || [];
    void Promise.all([complete(line), complete(line.replace(/\S*$/, '-'))]).then(([completions, flags]) =>
      setFound({ line, words: nextWords(line, { completions, flags, code: codeInTask(), numbers: numbersInTask() }) }),
    );
  }, [source, id, line]);
  const words = found?.line === line ? found.words : [];
  return (
    // A tap neither opens nor closes the keyboard.
    <fieldset className={styles.words} aria-label={TEXT.words.label} onMouseDown={(event) => event.preventDefault()}>
      <div key={line}>
        {words.map((word) => (
          <Button key={word} onClick={() => onWord(word)}>
            {word}
          </Button>
        ))}
      </div>
      <Button look="plain" icon="chevronUp" label={TEXT.words.earlier} onClick={onEarlier} />
      <Button look="plain" icon="backspace" label={TEXT.words.erase} disabled={line === ''} onClick={onErase} />
      <Button look="primary" disabled={line === ''} onClick={onEnter}>
        {TEXT.words.enter}
      </Button>
    </fieldset>
  );
}
