import { useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { runToPayload } from '../../../../worker/run-file.ts';
import { lessonStore, stopOf } from '../../../features/lesson/store.ts';
import { followMoment } from '../../../features/runs/moment.ts';
import { Button } from '../../../kit/Button.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { Marks } from '../../../kit/Marks.tsx';
import { clockText } from '../../../kit/time.ts';
import { useSession } from '../../../session/context.ts';
import { useNow, usePlayback } from '../../../session/selectors.ts';
import { type EmbedOptions, linkOf } from '../options.ts';
import { TEXT } from '../text.ts';
import styles from './Controls.module.css';
import { type Show, showingStore } from './show.ts';

/** Below the diagram: how far the story is told, and the way through it; at a fixed speed, what runs time. */
export function Controls({ show, options }: { readonly show: Show; readonly options: EmbedOptions }) {
  const session = useSession();
  const { isPlaying, hasPrevious, isOver } = useStore(showingStore(session));
  const isStory = usePlayback((state) => state.speed === 'story');
  const button = useStore(lessonStore(session), (state) =>
    state.phase === 'before' ? stopOf(state)?.button : undefined,
  );
  const restarts = isStory && isOver;
  return (
    <div role="toolbar" aria-label={TEXT.controls} className={styles.controls}>
      <Button
        look="plain"
        icon={isPlaying ? 'pause' : 'play'}
        label={isPlaying ? TEXT.pause : TEXT.play}
        onClick={() => show.setPlaying(!isPlaying)}
      />
      <div className={styles.progress}>{isStory ? <Progress title={show.title} /> : <Clock />}</div>
      <OpenLink options={options} />
      <div className={styles.steps}>
        {isStory ? (
          <Button
            look="plain"
            icon="chevronLeft"
            label={TEXT.previous}
            disabled={!hasPrevious}
            onClick={() => show.previous()}
          />
        ) : (
          <Button look="plain" icon="history" label={TEXT.restart} onClick={() => show.restart()} />
        )}
        <Button
          look="primary"
          className={styles.next}
          // The button that was pressed to start has just gone.
          autoFocus={document.hasFocus()}
          onClick={() => (restarts ? show.restart() : show.next())}
        >
          {restarts ? TEXT.restart : isStory ? (button ?? TEXT.next) : TEXT.step}
          {!restarts && <Icon name="chevronRight" />}
        </Button>
      </div>
    </div>
  );
}

/** A lesson counts its stops; a single story, its beats. */
function Progress({ title }: { readonly title: string }) {
  const session = useSession();
  const { lesson, index } = useStore(lessonStore(session));
  const { told, story: present, beat } = useStore(session.story);
  if (lesson !== undefined && lesson.stops.length > 1) return <Marks place={index + 1} count={lesson.stops.length} />;
  if (told === undefined || beat === undefined) return <p className={styles.title}>{title}</p>;
  return <Marks place={told.beat + 1} count={present?.isWhole ? present.beats.length : undefined} />;
}

function Clock() {
  return (
    <span className={styles.clock} title={TEXT.clock}>
      {clockText(useNow())}
    </span>
  );
}

/** To the whole page at this moment; to the story's beginning when the moment is too much for a link. */
function OpenLink({ options }: { readonly options: EmbedOptions }) {
  const session = useSession();
  const [run, setRun] = useState(options.run);
  useEffect(
    () => followMoment(session, (moment) => runToPayload(moment).then(setRun, () => setRun(options.run))),
    [session, options],
  );
  return (
    <a className={styles.open} href={linkOf({ ...options, run })} target="_blank" rel="noopener" aria-label={TEXT.open}>
      <span>{TEXT.open}</span>
      <Icon name="leave" size={14} />
    </a>
  );
}
