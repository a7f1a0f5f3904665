/** The reader starts a stop's actions by hand: with a button in the picture, or by typing its command. */
import { type FormEvent, useState } from 'react';
import type { Stop } from '../../../../lessons/format/lesson.ts';
import { type Point, pathOf, pointAt } from '../../../../scene/kit/geometry.ts';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { longestPiece } from '../../../../scene/kit/wires.ts';
import { Button } from '../../../kit/Button.tsx';
import { Icon, type IconName } from '../../../kit/icons.tsx';
import { Prose } from '../../../kit/Prose.tsx';
import { TOUCH, useMedia } from '../../../kit/use-media.ts';
import { next } from '../../../lessons/player/runner.ts';
import { type LessonState, stopOf } from '../../../lessons/player/store.ts';
import { TEXT } from '../../../lessons/player/text.ts';
import { useSession } from '../../../session/context.ts';
import { placeBeside } from './button-place.ts';
import styles from './your-turn.module.css';

const isByHand = (stop: Stop | undefined): boolean => stop?.typed === true || stop?.buttonAt !== undefined;

/** Whether an answer starts nothing, because the reader does the rest. */
export const waitsForReader = (stop: Stop): boolean => isByHand(stop) || stop.tasks !== undefined;

/** Whether the present stop waits for the reader to start it by hand. */
export function isYourTurn(state: LessonState): boolean {
  const stop = stopOf(state);
  return state.phase === 'before' && isByHand(stop) && (stop?.question === undefined || state.isAnswered === true);
}

const commandOf = (stop: Stop): string => stop.do?.find((step) => typeof step === 'string') ?? '';

/** What the reader is asked to do, as a sentence. */
export const requestOf = (stop: Stop): string =>
  stop.typed ? TEXT.yourTurn.type(commandOf(stop)) : TEXT.yourTurn.press(stop.button ?? '');

export function YourTurn({ stop }: { readonly stop: Stop }) {
  const session = useSession();
  return (
    <div className={styles.turn}>
      <p>
        <Prose text={requestOf(stop)} />
      </p>
      {stop.typed && <Prompt command={commandOf(stop)} onRun={() => void next(session)} />}
      <Button look="plain" onClick={() => void next(session)}>
        {TEXT.yourTurn.forMe}
      </Button>
    </div>
  );
}

/** Quotes and the spaces between words make no difference to these commands. */
const wordsOf = (line: string): string[] => line.replace(/['"]/g, '').trim().split(/\s+/);

/** kubectl takes a kind in the singular too. */
const kindIn = (word?: string): string | undefined => word?.replace(/^(node|pod|deployment|service)s$/, '$1');

function Prompt({ command, onRun }: { readonly command: string; onRun(): void }) {
  const [line, setLine] = useState('');
  const [problem, setProblem] = useState<string>();
  // A phone's keyboard would cover the picture.
  const isTouch = useMedia(TOUCH);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const typed = wordsOf(line);
    const wanted = wordsOf(command);
    const wrong = [...wanted, undefined].findIndex((word, i) => kindIn(word) !== kindIn(typed[i]));
    if (wrong < 0) onRun();
    else setProblem(TEXT.yourTurn.mistyped(wanted.slice(0, wrong).join(' ') || 'none'));
  };
  return (
    <form className={styles.prompt} onSubmit={submit}>
      <input
        data-dark=""
        aria-label={TEXT.yourTurn.command}
        aria-invalid={problem !== undefined}
        data-focus={isTouch ? undefined : ''}
        autoCapitalize="none"
        autoComplete="off"
        autoCorrect="off"
        spellCheck={false}
        enterKeyHint="go"
        value={line}
        onChange={({ target }) => {
          setLine(target.value);
          setProblem(undefined);
        }}
      />
      <p role="alert" className={styles.problem}>
        {problem && <Prose text={problem} />}
      </p>
    </form>
  );
}

function iconOf({ do: [step] = [] }: Stop): IconName {
  if (typeof step !== 'object' || !('break' in step)) return 'power';
  return step.break.kind === 'partition'
    ? 'scissors'
    : /^(node-power-off|zone-outage)$/.test(step.break.kind)
      ? 'power'
      : 'bolt';
}

/** Scissors lie on a machine's cable. Any other button hangs on an edge of its part. */
function placeOf(stop: Stop, { boxes, wires, width }: Scene): Point {
  const cable = stop.buttonAt?.startsWith('node/') && wires.find(({ from, link }) => link && from === stop.buttonAt);
  if (cable && iconOf(stop) === 'scissors') {
    const { x, y } = pointAt(pathOf(cable.own ?? longestPiece(cable.points)), 0.5);
    return { x, y: y - 20 };
  }
  const box = boxes.find(({ id, aliases = [] }) => [id, ...aliases].includes(stop.buttonAt ?? ''));
  return box === undefined ? { x: width / 2, y: 24 } : placeBeside(box, stop.button ?? '', { boxes, width });
}

const takeFocus = (button: HTMLElement | null): void => button?.focus({ preventScroll: true });

export function ButtonInPicture({ stop, scene }: { readonly stop: Stop; readonly scene: Scene }) {
  const session = useSession();
  const { x, y } = placeOf(stop, scene);
  return (
    <button
      type="button"
      ref={takeFocus}
      className={`nopan ${styles.inPicture}`}
      style={{ left: x, top: y, '--left': `${x}px`, '--right': `${scene.width - x}px` }}
      onClick={() => void next(session)}
    >
      <Icon name={iconOf(stop)} /> {stop.button}
    </button>
  );
}
