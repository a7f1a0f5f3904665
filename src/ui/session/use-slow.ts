import { useCallback, useSyncExternalStore } from 'react';
import type { ComponentView } from '../../model/cluster.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import { useSession } from './context.ts';

/** Figures that change faster than this can only flicker. */
const EVERY_MS = 200;
const CROWDED_MS = 1_000;

/** As `useMirror`, but renders at most five times a second; the last change is never lost. */
export function useSlowMirror<T>(topic: string, read: (mirror: Mirror) => T): T {
  const { mirror } = useSession();
  const subscribe = useCallback((listener: () => void) => subscribeSlowly(mirror, topic, listener), [mirror, topic]);
  return useSyncExternalStore(subscribe, () => read(mirror));
}

function subscribeSlowly(mirror: Mirror, topic: string, listener: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let toldAt = 0;
  const tell = (): void => {
    timer = undefined;
    toldAt = performance.now();
    listener();
  };
  const stop = mirror.subscribe(topic, () => {
    if (timer !== undefined) return;
    const wait = toldAt + (mirror.isCrowded ? CROWDED_MS : EVERY_MS) - performance.now();
    if (wait <= 0) tell();
    else timer = setTimeout(tell, wait);
  });
  return () => {
    clearTimeout(timer);
    stop();
  };
}

export const useSlowComponent = (address: string): ComponentView | undefined =>
  useSlowMirror(`component:${address}`, (mirror) => mirror.component(address));

/** Virtual time in whole seconds, for ages. */
export const useSecond = (): number => useSlowMirror('now', (mirror) => Math.floor(mirror.now / 1000) * 1000);
