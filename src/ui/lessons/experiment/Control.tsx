import { useEffect, useId, useRef, useState } from 'react';
import type { Trial } from '../../../lessons/format/calls.ts';
import { type Control as Described, startOf } from '../../../lessons/format/lesson.ts';
import type { Slider } from '../../../model/steps/steps.ts';
import { call } from '../../session/calls.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { Printed } from '../player/Printed.tsx';
import { report } from '../player/runner.ts';
import { evidenceOf, lessonStore, stopDataNow, stopOf } from '../player/store.ts';
import { TEXT } from '../player/text.ts';
import { useLesson } from '../player/use-lesson.ts';
import styles from './Control.module.css';
import { TrialFigure } from './TrialFigure.tsx';

const percent = (part: number, whole: number): string => `${(100 * part) / whole}%`;

/** The present stop's control, with what the engine makes of its value. */
export function Control() {
  const control = useLesson((state) => state.visits[state.index] && stopOf(state)?.control);
  const index = useLesson((state) => state.index);
  return control ? <Playing key={index} control={control} /> : null;
}

function Playing({ control }: { readonly control: Described }) {
  const value = useLesson((state) => state.value) ?? startOf(control);
  const locked = useLesson(({ phase }) => (phase === 'before' ? control.asked : undefined));
  const tried = useTrial(value);
  const evidence = useLesson(evidenceOf);
  const shown = tried?.value === value ? evidence : undefined;
  const { slider, figures } = control;
  return (
    <div className={styles.control} data-own-scale={slider !== undefined && !figures.includes('room')}>
      {slider ? (
        <Ruler control={control} slider={slider} value={value} locked={locked} />
      ) : (
        <Choices control={control} value={value} locked={locked} />
      )}
      <div className={styles.figures} aria-live="polite" aria-atomic="true" aria-busy={tried?.value !== value}>
        {tried &&
          figures.map((figure) =>
            figure === 'terminal' ? (
              <Printed key={figure} lines={tried.trial.printed} mark={shown?.mark} />
            ) : (
              <TrialFigure
                key={figure}
                figure={figure}
                control={control}
                trial={tried.trial}
                outlined={shown?.look ?? []}
              />
            ),
          )}
      </div>
      {tried?.value !== value && <p className={styles.trying}>{TEXT.trying}</p>}
    </div>
  );
}

/** The newest trial; one is under way at a time, and of the values that came meanwhile the last counts. */
function useTrial(value: number): { readonly value: number; readonly trial: Trial } | undefined {
  const session = useSession();
  const [tried, setTried] = useState<ReturnType<typeof useTrial>>();
  const known = useRef(new Map<number, Promise<Trial>>());
  const isAsking = useRef(false);
  useEffect(() => {
    if (isAsking.current || tried?.value === value) return;
    isAsking.current = true;
    const asked =
      known.current.get(value) ?? call(session, 'lessons', 'attempt', { stopData: stopDataNow(session), value });
    known.current.set(value, asked);
    asked
      .finally(() => {
        isAsking.current = false;
      })
      .then(
        (trial) => setTried({ value, trial }),
        (error) => report(session, error),
      );
  }, [session, value, tried]);
  return tried;
}

interface InputProps {
  readonly control: Described;
  readonly value: number;
  /** The value that is asked about, as long as there is no answer. */
  readonly locked: number | undefined;
}

/** Without a question, trying the control is what the stop waits for. */
const choose = (session: Session, value: number): void =>
  lessonStore(session).setState((state) => ({ value, phase: stopOf(state)?.question ? state.phase : 'reached' }));

function Ruler({ control, slider, value, locked }: InputProps & { readonly slider: Slider }) {
  const session = useSession();
  const { from, to, step = 1, unit = '', free = startOf(control) } = slider;
  const most = locked === undefined ? to : free;
  const every = [1, 2, 5, 10, 20, 50].find((round) => to / round <= 10) ?? 10 ** Math.ceil(Math.log10(to / 10));
  const ticks = Array.from({ length: Math.floor(to / every) + 1 }, (_, i) => i * every);
  return (
    <div>
      <p className={styles.name}>
        <b>{control.label}</b> <span className={styles.value}>{`${value} ${unit}`}</span>
      </p>
      <div className={styles.ruler} style={{ '--at': percent(value, to), '--free': percent(most, to) }}>
        <input
          type="range"
          min={from % step > 1e-9 ? from % step : 0}
          max={to}
          step={step}
          value={value}
          aria-label={control.label}
          aria-valuetext={`${value} ${unit}`}
          onChange={({ target }) => choose(session, Math.max(from, Math.min(most, target.valueAsNumber)))}
        />
        <i className={styles.handle} />
        <div className={styles.scale} aria-hidden="true">
          {ticks.map((tick) => (
            <span key={tick} style={{ left: percent(tick, to) }}>
              {tick}
            </span>
          ))}
          {locked !== undefined && (
            <b className={styles.asked} title={TEXT.locked} style={{ left: percent(locked, to) }}>
              ?
            </b>
          )}
        </div>
      </div>
    </div>
  );
}

function Choices({ control, value, locked }: InputProps) {
  const session = useSession();
  const group = useId();
  return (
    <div>
      <p className={styles.name}>
        <b>{control.label}</b>
      </p>
      <div role="radiogroup" aria-label={control.label} className={styles.choices}>
        {control.choices?.map(({ label }, i) => (
          <label key={label} title={i === locked ? TEXT.locked : undefined}>
            <input
              type="radio"
              name={group}
              checked={i === value}
              disabled={i === locked}
              onChange={() => choose(session, i)}
            />
            {label}
            {i === locked && <b className={styles.asked}>?</b>}
          </label>
        ))}
      </div>
    </div>
  );
}
