/** Runs the current view on the session's cluster whenever either changes. */
import { use, useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { componentOf } from '../../model/address.ts';
import { viewFor } from '../../model/view-addresses.ts';
import type { Focus } from '../../scene/focus.ts';
import type { Size } from '../../scene/geometry.ts';
import type { Answers } from '../../scene/questions.ts';
import type { Scene, View } from '../../scene/scene.ts';
import { loadView } from '../../scene/views.ts';
import { useSession } from '../session/context.ts';
import { pointingStore } from '../session/pointing.ts';
import { useMirror, useView } from '../session/selectors.ts';
import type { StoryState } from '../session/story.ts';
import { sentenceOf } from './sentence.ts';
import { useAnswers } from './use-answers.ts';
import { useSentence } from './use-sentence.ts';

export function useScene(size: Size, hasControls: boolean): Scene {
  const { mirror } = useSession();
  const view = useCurrentView();
  const focus = useFocus(hasControls);
  const narrow = useView((state) => state.narrow);
  const frames = useFrameCount();
  const [answers, setAnswers] = useState<Answers>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the mirror changes in place, and the count stands for it.
  const scene = useMemo(
    () => view(narrow?.(mirror) ?? mirror, { ...focus, answers, isNarrowed: narrow !== undefined }, size),
    [view, mirror, narrow, focus, answers, size, frames],
  );
  useAnswers(scene.queries ?? [], frames, setAnswers);
  return scene;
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
  const session = useSession();
  const sentence = useSentence();
  const selection = useView((state) => state.selection);
  const choices = useView((state) => state.choices);
  const preview = useView((state) => state.preview);
  const isIntroducing = useView((state) => state.isIntroducing);
  const { only, points, commandsFrom } = useStore(session.direction);
  const labels = useStore(pointingStore(session), (state) => state.labels);
  const lens = useStore(pointingStore(session), (state) => state.lens);
  const reached = useStore(session.story, (story) => (isIntroducing ? reachedIn(story) : undefined));
  return useMemo(
    () => ({
      ...{ selection, choices, preview, only, points, commandsFrom, labels, lens, hasControls },
      step: sentence?.beat,
      numbered: sentence?.numbered,
      reached: reached?.split(' ').filter(Boolean),
    }),
    [sentence, selection, choices, preview, only, points, commandsFrom, labels, lens, hasControls, reached],
  );
}

/** The components that the steps so far were about, separated by spaces. */
function reachedIn({ story, told }: StoryState): string {
  const steps = story?.beats.slice(0, (told?.beat ?? -1) + 1) ?? [];
  // Every write ends in etcd, whether the sentence says so or not.
  const reached = steps.flatMap((step) => ['etcd', ...step.actors.map(componentOf), ...sentenceOf(step).named]);
  return [...new Set(reached)].join(' ');
}

/** Motion is drawn on a canvas at every frame. The boxes need not follow the cluster more often than this. */
const REDRAW_MS = 120;

function useFrameCount(): number {
  const { mirror } = useSession();
  const [count, setCount] = useState(0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isBehind = false;
    const redraw = (): void => {
      isBehind = timer !== undefined;
      if (isBehind) return;
      setCount((before) => before + 1);
      timer = setTimeout(() => {
        timer = undefined;
        if (isBehind) redraw();
      }, REDRAW_MS);
    };
    const stop = mirror.subscribe('frame', redraw);
    redraw();
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [mirror]);
  return count;
}
