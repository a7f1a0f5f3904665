/** The card of an outage: its trigger, its chain of causes, and the fixes to try. */
import { useEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Stop, Outage as Told } from '../../../../lessons/format/lesson.ts';
import type { Step } from '../../../../model/steps/steps.ts';
import { Button } from '../../../kit/Button.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { Prose } from '../../../kit/Prose.tsx';
import { Onward } from '../../../lessons/player/Onward.tsx';
import { Said } from '../../../lessons/player/Said.tsx';
import { isAtEnd } from '../../../lessons/player/store.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { toggleClock } from '../../../session/clock.ts';
import { useSession } from '../../../session/context.ts';
import { usePlayback } from '../../../session/selectors.ts';
import type { CardProps } from './Card.tsx';
import card from './card.module.css';
import { OutageChain } from './OutageChain.tsx';
import styles from './outage.module.css';
import {
  followRuns,
  isOwnFixOpen,
  type KeptRun,
  presentRun,
  pullTrigger,
  type Remedy,
  rewind,
  runsStore,
} from './outage-runs.ts';
import { TEXT } from './outage-text.ts';
import { useFocus } from './use-focus.ts';

const FASTER = 10;

export default function OutageCard({
  stop,
  outage,
  tools,
  afterGoal,
  onFinish = () => {},
}: CardProps & { readonly outage: Told }) {
  const session = useSession();
  const runs = useStore(runsStore(session));
  const isLast = useLesson(isAtEnd);
  /** The run after which the reader has asked for the list of fixes again. */
  const [leftRun, leave] = useState<KeptRun>();
  useEffect(() => followRuns(session), [session]);
  const { first, fix, isBusy } = runs;
  const run = presentRun(runs);
  const chosen = typeof fix === 'number' ? outage.fixes[fix] : undefined;
  const isChoosing = run?.result !== undefined && (fix === undefined || leftRun === run);
  const isJudged = run?.result !== undefined && !isChoosing;
  const isFixing = isOwnFixOpen(runs);
  useEffect(() => {
    if (!isFixing && tools.isDocked && tools.tab !== 'picture') tools.setTab('picture');
  });
  useFocus(`${fix} ${isBusy} ${run?.result} ${isChoosing}`);
  return (
    <>
      <section className={card.card} aria-label={stop.name} data-triggered={first !== undefined}>
        {fix !== undefined && !isChoosing && (
          <h2>
            <Prose text={chosen?.label ?? TEXT.own} />
          </h2>
        )}
        {run === undefined && chosen && <Commands steps={chosen.do} />}
        {run === undefined && <Trigger stop={stop} isBusy={isBusy} fix={fix} />}
        {run && <OutageChain outage={outage} run={isChoosing ? (first ?? run) : run} isKnown={fix !== undefined} />}
        {run && !run.result && <Clock run={run} seconds={outage.seconds} />}
        {isChoosing && <Fixes outage={outage} />}
        {isJudged && (
          <>
            <Verdict outage={outage} run={run} fix={fix} />
            <div className={card.actions}>
              <Button icon="history" data-focus="" onClick={() => leave(run)}>
                {TEXT.another}
              </Button>
              {run.result === 'prevented' && (isLast ? afterGoal : <Onward onFinish={onFinish} />)}
            </div>
          </>
        )}
      </section>
      {isJudged && run.result === 'prevented' && <Said className={styles.moral} text={stop.say} />}
      {!(fix === 'own' && run === undefined) && <Source outage={outage} />}
    </>
  );
}

function Commands({ steps }: { readonly steps: readonly Step[] }) {
  const lines = steps.flatMap((step) => (typeof step === 'string' && !step.startsWith('sleep') ? `$ ${step}` : []));
  return lines.length > 0 && <pre className={styles.commands}>{lines.join('\n')}</pre>;
}

function Trigger({
  stop,
  isBusy,
  fix,
}: {
  readonly stop: Stop;
  readonly isBusy: boolean;
  readonly fix: Remedy | undefined;
}) {
  const session = useSession();
  return (
    <>
      <p role="status">
        {fix === undefined ? TEXT.healthy : isBusy ? TEXT.rewinding : fix === 'own' ? TEXT.ownHelp : TEXT.again}
      </p>
      <button
        type="button"
        className={styles.trigger}
        data-focus=""
        disabled={isBusy && fix !== undefined}
        onClick={() => void pullTrigger(session)}
      >
        <Icon name="bolt" /> {stop.button}
      </button>
    </>
  );
}

function Clock({ run, seconds }: { readonly run: KeptRun; readonly seconds: number }) {
  const session = useSession();
  const isPlaying = usePlayback(({ playing }) => playing);
  const isFast = usePlayback(({ speed }) => speed === FASTER);
  const passed = Math.floor((run.now - run.since) / 1000);
  const clock = useRef<HTMLDivElement>(null);
  const links = run.links.filter((at) => at !== null).length;
  // Where the column is short, each new link pushes the clock down.
  useEffect(() => showWhole(links > 0 ? clock.current : null), [links]);
  return (
    <div ref={clock} className={styles.clock}>
      <Button
        look="plain"
        data-focus=""
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? LESSON.pause : LESSON.play}
        onClick={() => toggleClock(session)}
      />
      <progress value={passed} max={seconds} aria-label={TEXT.passed(passed, seconds)} />
      <small>{TEXT.passed(passed, seconds)}</small>
      <Button look="plain" disabled={isFast} onClick={() => session.source.speed(FASTER)}>
        {TEXT.faster}
      </Button>
    </div>
  );
}

function Fixes({ outage }: { readonly outage: Told }) {
  const session = useSession();
  const tried = useStore(runsStore(session), (runs) => runs.tried);
  const all: [Remedy, string][] = [
    ...outage.fixes.map(({ label }, i): [Remedy, string] => [i, label]),
    ['own', TEXT.own],
  ];
  return (
    <div className={styles.fixes} ref={showWhole}>
      <h2 tabIndex={-1} data-focus="">
        {TEXT.choose}
      </h2>
      {all.map(([fix, label]) => (
        <button key={fix} type="button" data-works={tried[fix]} onClick={() => void rewind(session, fix)}>
          <Icon name={tried[fix] === undefined ? 'history' : tried[fix] ? 'check' : 'close'} />
          <span>
            <Prose text={label} />
            {tried[fix] !== undefined && <span className="visually-hidden"> {TEXT.verdict(tried[fix])}</span>}
          </span>
        </button>
      ))}
    </div>
  );
}

const showWhole = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

/** The run decides. A fix's own explanation is given only if the run has gone as that says. */
function Verdict({
  outage,
  run,
  fix,
}: {
  readonly outage: Told;
  readonly run: KeptRun;
  readonly fix: Remedy | undefined;
}) {
  const works = run.result === 'prevented';
  const chosen = typeof fix === 'number' ? outage.fixes[fix] : undefined;
  const text = chosen?.works === works ? chosen.text : run.result === 'unmet' ? outage.unmet : undefined;
  return (
    <div className={styles.verdict} data-tone={works ? 'good' : 'bad'} role="status" ref={showWhole}>
      <b>{run.result === 'unmet' ? TEXT.atAPrice : TEXT.verdict(works)}</b> {text && <Prose text={text} />}
    </div>
  );
}

function Source({ outage: { source, simplified } }: { readonly outage: Told }) {
  return (
    <footer className={styles.source}>
      <p>
        {TEXT.source}{' '}
        <a href={source.url} target="_blank" rel="noreferrer">
          {source.title}
        </a>{' '}
        ({source.by})
      </p>
      <details>
        <summary>{TEXT.assumed}</summary>
        <Prose text={simplified} />
      </details>
    </footer>
  );
}
