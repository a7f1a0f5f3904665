import { type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../../kit/Button.tsx';
import { codeInTask, numbersInTask } from '../../kit/task-words.ts';
import { useSession } from '../../session/context.ts';
import { nextWords, otherVerbs } from './next-words.ts';
import { plain } from './paint.ts';
import styles from './Terminal.module.css';
import { showTerminal, terminalsStore } from './terminals.ts';
import { TEXT } from './text.ts';

/** Paths are taken from so many characters at the end of the terminal's text. */
const RECENT = 4_000;

interface NextWordsProps {
  readonly terminal: string;
  /** What stands before the caret. */
  readonly line: string;
  onWord(word: string): void;
  /** Replaces the whole line. */
  onLine(line: string): void;
  onEarlier(): void;
  onErase(): void;
  onEnter(): void;
}

/** A touch screen has no Tab key and no arrows, so a command is put together from buttons there. */
export function NextWords({
  terminal: id,
  line,
  onWord,
  onLine,
  onEarlier,
  onErase,
  onEnter,
}: NextWordsProps): ReactNode {
  const session = useSession();
  const { source } = session;
  const isAlone = useStore(terminalsStore(session), ({ ids }) => ids.length < 2);
  const [found, setFound] = useState<{ readonly line: string; readonly words: readonly string[] }>();
  useEffect(() => {
    // The words for an empty line need no query, so they overtake those for the line before it.
    let isCurrent = true;
    const complete = async (text: string) =>
      (line !== '' && (await source.query({ ask: 'completions', id, line: text }))) || [];
    void Promise.all([complete(line), complete(line.replace(/\S*$/, '-'))]).then(([completions, flags]) => {
      const printed = plain(terminalsStore(session).getState().shown?.text.slice(-RECENT) ?? '');
      const sources = { completions, flags, code: codeInTask(), numbers: numbersInTask(), printed };
      if (isCurrent) setFound({ line, words: nextWords(line, sources) });
    });
    return () => {
      isCurrent = false;
    };
  }, [session, source, id, line]);
  const words = found?.line === line ? found.words : [];
  return (
    // A tap neither opens nor closes the keyboard.
    <fieldset className={styles.words} aria-label={TEXT.words.label} onMouseDown={(event) => event.preventDefault()}>
      <div key={line}>
        {otherVerbs(line, codeInTask()).map((other) => (
          <Button key={other.label} onClick={() => onLine(other.line)}>
            {other.label}
          </Button>
        ))}
        {words.map((word) => (
          <Button key={word} onClick={() => onWord(word)}>
            {word}
          </Button>
        ))}
      </div>
      {isAlone && (
        <Button
          look="plain"
          className={styles.another}
          icon="plus"
          label={TEXT.another}
          onClick={() => showTerminal(session)}
        />
      )}
      <Button look="plain" icon="chevronUp" label={TEXT.words.earlier} onClick={onEarlier} />
      <Button look="plain" icon="backspace" label={TEXT.words.erase} disabled={line === ''} onClick={onErase} />
      <Button look="primary" disabled={line === ''} onClick={onEnter}>
        {TEXT.words.enter}
      </Button>
    </fieldset>
  );
}
