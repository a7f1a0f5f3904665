/**
 * Runs the current view on the session's cluster whenever either changes.
 *
 * It does so at most about eight times a second, and less often while the cluster is settled or the scene is large.
 * Receiving a frame, running the view and rendering its scene are separate tasks, so that none of them is long.
 */
import { use, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Position } from '../../replay/mirror/mirror.ts';
import { drawShown } from '../../scene/kit/answered.ts';
import { Apps } from '../../scene/kit/apps.ts';
import type { Focus } from '../../scene/kit/focus.ts';
import type { Answers } from '../../scene/kit/questions.ts';
import type { Scene, View } from '../../scene/kit/scene.ts';
import { combined } from '../../scene/kit/staging.ts';
import { loadView } from '../../scene/views.ts';
import { useSession } from '../session/context.ts';
import { pointingStore } from '../session/pointing.ts';
import { keepRowOrder, rowOrderOf } from '../session/row-order.ts';
import { keepHues, seenHues } from '../session/seen-hues.ts';
import { useDrawnView, usePlayback, useView } from '../session/selectors.ts';
import { useAnswers } from '../session/use-answers.ts';
import { useReaderFocus, useStoryFocus } from './use-focus.ts';
import { useRedraw } from './use-redraw.ts';
import type { Room } from './use-room.ts';

/** A scene, and the moment of which it was made. */
export interface Drawn {
  readonly scene: Scene;
  readonly position: Position;
}

/** The default cluster has about 60 with an app on it. */
const MANY_BOXES = 90;

/** What the reader does is drawn in the same render. What the cluster and its story do follows in later tasks. */
export function useScene({ room: size }: Room, hasControls: boolean): Drawn {
  const session = useSession();
  const { mirror, playback } = session;
  const view = useCurrentView();
  const readerFocus = useReaderFocus(hasControls);
  const storyFocus = useStoryFocus();
  const narrow = useView((state) => state.narrow);
  const answers = useRef<Answers>(undefined);
  const [awaitedAnswers, setAwaitedAnswers] = useState<Answers>();
  const lens = useLens();
  const speed = usePlayback((now) => (now.playing && now.speed !== 'story' ? now.speed : undefined));
  const hasPanel = useView(({ dock, ledBy }) => dock.isOpen && ledBy !== 'frame' && ledBy !== 'task');
  const focus = { ...storyFocus, lens, speed, isLive: true };
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these is a reason to draw soon.
  const version = useMemo(() => ({}), [storyFocus, awaitedAnswers, lens, speed, hasPanel]);
  // Mounting React Flow is enough for one task, so the stage begins empty.
  const isMounted = useRef(false);
  useEffect(() => {
    isMounted.current = true;
  }, []);
  const draw = (): Drawn => {
    const position = mirror.store.getState();
    if (!(isMounted.current && mirror.ready)) return { scene: { ...size, boxes: [], wires: [] }, position };
    const staging = combined(readerFocus.staging, {
      parts: { context: narrow === undefined },
      room: { hasPanel },
    });
    const memory = { ...readerFocus.memory, ...rowOrderOf(session), hues: seenHues(session) };
    const scene = drawShown(
      narrow ? (state, ...rest) => view(narrow(state), ...rest) : view,
      mirror,
      { ...readerFocus, ...focus, staging, memory, answers: answers.current },
      size,
    );
    keepRowOrder(session, scene);
    return { scene, position };
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: the rest is drawn later.
  const first = useMemo(draw, [view, mirror, narrow, readerFocus, size]);
  const [later, setLater] = useState<{ readonly after: Drawn; readonly drawn: Drawn }>();
  const shown = later?.after === first ? later.drawn : first;
  useEffect(() => {
    const hues = seenHues(session);
    if (hues === undefined || !mirror.ready) return;
    // Only the map says which it has shown.
    const now = shown.scene.hues ?? (mirror.isCrowded ? hues : new Apps(mirror, undefined, { hues }).hues.seen);
    keepHues(session, shown.position.run, now);
  }, [session, mirror, shown]);
  const isLarge = shown.scene.boxes.length > MANY_BOXES;
  const isOfRequests = focus.step?.isOfRequests === true && playback.getState().rate > 0;
  const paceForSize = isLarge ? 'large' : 'usual';
  // The picture of an idea has gauges and countdowns, which move while the cluster rests.
  const isMap = shown.scene.table !== undefined;
  const calmPace = isMap && mirror.isAtRest ? 'atRest' : 'calm';
  useRedraw(mirror, version, isOfRequests ? 'calm' : paceForSize, calmPace, () => {
    try {
      const drawn = draw();
      // React would otherwise render it together with the next frame.
      const show = (): void => void setTimeout(() => flushSync(() => setLater({ after: first, drawn })));
      // In a large scene each of the two takes much of a frame's time, so they get a frame each.
      if (isLarge || mirror.isCrowded) requestAnimationFrame(show);
      else show();
    } catch (error) {
      // So that it reaches the stage's boundary.
      setLater(() => {
        throw error;
      });
    }
  });
  const receive = useCallback(
    (next: Answers): void => {
      const isRenewal = `${Object.keys(next)}` === `${Object.keys(answers.current ?? {})}`;
      answers.current = next;
      // While the clock runs, a cluster at rest is drawn again soon enough.
      if (!(isRenewal && isMap && mirror.isAtRest && playback.getState().rate > 0)) setAwaitedAnswers(next);
    },
    [mirror, playback, isMap],
  );
  useAnswers(shown.scene.queries ?? [], shown.position, receive);
  return shown;
}

const loading = new Map<string, View | Promise<View>>();

/** Loads a view's code in advance, so that showing it does not suspend. */
export async function prepareView(address: string): Promise<void> {
  const view = await loadView(address);
  if (!loading.has(address)) loading.set(address, view);
}

/** Suspends while the view's code is on its way.  */
function useCurrentView(): View {
  const address = useDrawnView();
  const view = loading.get(address) ?? loadView(address);
  loading.set(address, view);
  const adapt = useView((state) => state.adapt);
  const loaded = view instanceof Promise ? use(view) : view;
  return useMemo(() => adapt?.(loaded, address) ?? loaded, [adapt, loaded, address]);
}

/** A pointer that only passes over a tile does not make the view run again. */
const LENS_DELAY_MS = 70;

function useLens(): Focus['lens'] {
  const pointing = pointingStore(useSession());
  const [lens, setLens] = useState(pointing.getState().lens);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let frame = 0;
    const cancel = (): void => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
    };
    const stop = pointing.subscribe((now, before) => {
      if (now.lens === before.lens) return;
      cancel();
      // The pointer's moves arrive with frames, so only a frame shows that it has stopped. Otherwise one late frame would
      // pass for a stop, and the view's run would make the next one late too.
      timer = setTimeout(() => {
        frame = requestAnimationFrame(() => setLens(now.lens));
      }, LENS_DELAY_MS);
    });
    return () => {
      stop();
      cancel();
    };
  }, [pointing]);
  return lens;
}
