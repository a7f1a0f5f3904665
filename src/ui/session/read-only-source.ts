import type { ClusterSource, SourceEvent } from '../../model/channel/source.ts';

export interface ReadOnlySource extends ClusterSource {
  /** Reports an event to the subscribers. */
  emit(event: SourceEvent): void;
}

/** A source without an engine: it shows what its owner emits, refuses acts and queries, and ignores all other commands. */
export function createReadOnlySource(): ReadOnlySource {
  const listeners = new Set<(event: SourceEvent) => void>();
  const message = 'This cluster is read-only.';
  const ignore = (): void => {};
  return {
    emit(event) {
      for (const listener of listeners) listener(event);
    },
    subscribe(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    isConnected: () => false,
    input: async () => ({ error: { message } }),
    query: () => Promise.reject(new Error(message)),
    close: () => listeners.clear(),
    create: ignore,
    load: ignore,
    play: ignore,
    pause: ignore,
    speed: ignore,
    step: ignore,
    runUntilIdle: ignore,
    tell: ignore,
    beat: ignore,
    visible: ignore,
    seek: ignore,
    renameBranch: ignore,
    deleteBranch: ignore,
    compare: ignore,
    follow: ignore,
    visit: ignore,
  };
}
