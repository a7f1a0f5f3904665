import { preferences } from '../../session/preferences.ts';
import type { Session } from '../../session/session.ts';

/**
 * Begins with a nearly empty picture, in which each part appears when the first story reaches it. Everything is shown
 * once that story has ended, or as soon as the reader goes their own way.
 */
export function introduceParts(session: Session): void {
  const { view, story, playback, mirror } = session;
  view.setState({ isIntroducing: true });
  let firstRun: number | undefined;
  const isOver = (): boolean => {
    const { story: told, told: place, list } = story.getState();
    const hasEnded = told?.isWhole === true && place?.isShown === true && place.beat === told.beats.length - 1;
    const wasSkipped = place === undefined && mirror.marks.length > 0 && mirror.settled;
    const isAnotherStory = list.some((step) => step.since !== list[0]?.since);
    if (mirror.ready) firstRun ??= mirror.run;
    const isElsewhere =
      mirror.faults.length > 0 || mirror.run > Math.max(firstRun ?? 0, 1) || view.getState().address !== 'machines';
    return (
      hasEnded ||
      wasSkipped ||
      isAnotherStory ||
      isElsewhere ||
      playback.getState().speed !== 'story' ||
      preferences.getState().visited
    );
  };
  const check = (): void => {
    if (view.getState().isIntroducing && !isOver()) return;
    for (const stop of stops) stop();
    view.setState({ isIntroducing: false });
  };
  const stops = [
    mirror.subscribe('frame', check),
    ...[view, story, playback, preferences].map((store) => store.subscribe(check)),
  ];
}
