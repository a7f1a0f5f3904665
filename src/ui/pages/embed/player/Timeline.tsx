import { useLayoutEffect, useMemo, useRef } from 'react';
import { useStore } from 'zustand';
import { STORY_TEXT } from '../../../kit/story-text.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { useSession } from '../../../session/context.ts';
import { Controls, showShare } from '../../figure/controls.ts';
import { present } from '../../figure/dom.ts';
import { showProgress } from '../../figure/player/progress.ts';
import { ticksAt } from '../../figure/player/steps.ts';
import { TEXT } from '../../figure/text.ts';
import { type Show, showingStore } from './show.ts';

/** More ticks than these would be a blur. */
const MOST_TICKS = 16;

/** A figure's Play button and timeline. A lesson has a tick for each stop, and a single story for each step. */
export function Timeline({ show, hasTrack }: { readonly show: Show; readonly hasTrack: boolean }) {
  const session = useSession();
  const { isPlaying, isOver } = useStore(showingStore(session));
  const { lesson, index } = useStore(lessonStore(session));
  const { told, story, beat } = useStore(session.story);
  const hasStops = lesson !== undefined && lesson.stops.length > 1;
  const place = hasStops ? index : told && beat ? told.beat : 0;
  const count = hasStops ? lesson.stops.length : beat && story?.isWhole ? story.beats.length : undefined;
  const host = useRef<HTMLDivElement>(null);
  const controls = useMemo(
    () =>
      new Controls({ title: show.title, canPlay: true }, TEXT, ({ command }) => {
        if (command === 'toggle') show.setPlaying(!showingStore(session).getState().isPlaying);
        if (command === 'forward') show.next();
        if (command === 'back') show.previous();
      }),
    [session, show],
  );
  useLayoutEffect(
    () => host.current?.replaceChildren(...present([controls.play, hasTrack && controls.track])),
    [controls, hasTrack],
  );
  useLayoutEffect(() => {
    const track = controls.track as HTMLInputElement;
    const last = Math.max(1, (count ?? 1) - 1);
    const share = count === undefined ? Number(isOver) : place / last;
    const showPlace = (): void => {
      showShare(track, share);
      Object.assign(track, { ariaLabel: TEXT.position, ariaValueText: STORY_TEXT.placeOf(place + 1, count) });
    };
    showProgress(controls, { state: isPlaying ? 'pause' : 'play', share, moves: 0, isDone: false });
    showPlace();
    const ticks = Array.from({ length: last < MOST_TICKS ? last - 1 : 0 }, (_, i) => (i + 1) / last);
    track.style.setProperty('--ticks', ticksAt(ticks));
    // The cluster has to be replayed, so that waits until the thumb is let go.
    track.onchange = () => {
      const wanted = Math.round((track.valueAsNumber / 100) * last);
      showPlace();
      if (count === undefined || wanted === place) return;
      if (hasStops) show.seek(wanted + 1);
      else show.goToStep(wanted);
    };
  }, [controls, show, isPlaying, isOver, hasStops, place, count]);
  return <div ref={host} className="timeline" />;
}
