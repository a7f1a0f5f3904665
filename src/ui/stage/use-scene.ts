/** Runs the current view on the session's cluster whenever either changes. */
import { use, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { useStore } from 'zustand';
import { componentOf } from '../../model/address.ts';
import { viewFor } from '../../model/view-addresses.ts';
import type { Focus } from '../../scene/focus.ts';
import type { Size } from '../../scene/geometry.ts';
import type { Answers } from '../../scene/questions.ts';
import type { Scene, View } from '../../scene/scene.ts';
import { loadView } from '../../scene/views.ts';
import { useSession } from '../session/context.ts';
import type { Position } from '../session/mirror.ts';
import { pointingStore } from '../session/pointing.ts';
import { useMirror, useView } from '../session/selectors.ts';
import type { StoryState } from '../session/story.ts';
import { sentenceOf } from './sentence.ts';
import { useAnswers } from './use-answers.ts';
import { useRedraw } from './use-redraw.ts';
import { useSentence } from './use-sentence.ts';

/** A scene, and the moment of which it was made. */
export interface Drawn {
  readonly scene: Scene;
  readonly position: Position;
}

/** What the reader does is drawn in the same render. What the cluster and its story do follows in later tasks. */
export function useScene(size: Size, hasControls: boolean): Drawn {
  const { mirror } = useSession();
  const view = useCurrentView();
  const readerFocus = useReaderFocus(hasControls);
  const storyFocus = useStoryFocus();
  const narrow = useView((state) => state.narrow);
  const [answers, setAnswers] = useState<Answers>();
  const lens = useLens();
  const focus = useMemo(() => ({ ...storyFocus, answers, lens }), [storyFocus, answers, lens]);
  const draw = (): Drawn => ({
    scene: view(narrow?.(mirror) ?? mirror, { ...readerFocus, ...focus, isNarrowed: narrow !== undefined }, size),
    position: mirror.store.getState(),
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the rest is drawn later.
  const first = useMemo(draw, [view, mirror, narrow, readerFocus, size]);
  const [later, setLater] = useState<{ readonly after: Drawn; readonly drawn: Drawn }>();
  useRedraw(mirror, focus, () => {
    try {
      const drawn = draw();
      // React would otherwise render it together with the next frame.
      const show = (): void => void setTimeout(() => flushSync(() => setLater({ after: first, drawn })));
      // In a large cluster each of the two takes much of a frame's time, so they get a frame each.
      if (mirror.isCrowded) requestAnimationFrame(show);
      else show();
    } catch (error) {
      // So that it reaches the stage's boundary.
      setLater(() => {
        throw error;
      });
    }
  });
  const drawn = later?.after === first ? later.drawn : first;
  useAnswers(drawn.scene.queries ?? [], drawn.position, setAnswers);
  return drawn;
}

const loading = new Map<string, View | Promise<View>>();

/** Suspends while the view's code is on its way.  */
function useCurrentView(): View {
  const { mirror } = useSession();
  const asked = useView((state) => state.address);
  const address = useMirror('machines', () => viewFor(asked, mirror));
  const view = loading.get(address) ?? loadView(address);
  loading.set(address, view);
  return view instanceof Promise ? use(view) : view;
}

export function useFocus(hasControls: boolean): Focus {
  const readerFocus = useReaderFocus(hasControls);
  const storyFocus = useStoryFocus();
  return useMemo(() => ({ ...readerFocus, ...storyFocus }), [readerFocus, storyFocus]);
}

const useLens = (): Focus['lens'] =>
  useStore(pointingStore(useSession()), ({ lens, isSweeping }) => (isSweeping ? null : lens));

function useReaderFocus(hasControls: boolean): Focus {
  const session = useSession();
  const selection = useView((state) => state.selection);
  const choices = useView((state) => state.choices);
  const preview = useView((state) => state.preview);
  const { only, points, commandsFrom } = useStore(session.direction);
  const labels = useStore(pointingStore(session), (state) => state.labels);
  return useMemo(
    () => ({ selection, choices, preview, only, points, commandsFrom, labels, hasControls }),
    [selection, choices, preview, only, points, commandsFrom, labels, hasControls],
  );
}

function useStoryFocus(): Pick<Focus, 'step' | 'numbered' | 'reached'> {
  const sentence = useSentence();
  const isIntroducing = useView((state) => state.isIntroducing);
  const reached = useStore(useSession().story, (story) => (isIntroducing ? reachedIn(story) : undefined));
  return useMemo(
    () => ({ step: sentence?.beat, numbered: sentence?.numbered, reached: reached?.split(' ').filter(Boolean) }),
    [sentence, reached],
  );
}

/** The components that the steps so far were about, separated by spaces. */
function reachedIn({ story, told }: StoryState): string {
  const steps = story?.beats.slice(0, (told?.beat ?? -1) + 1) ?? [];
  // Every write ends in etcd, whether the sentence says so or not.
  const reached = steps.flatMap((step) => ['etcd', ...step.actors.map(componentOf), ...sentenceOf(step).named]);
  return [...new Set(reached)].join(' ');
}
