import { useEffect, useRef, useState } from 'react';
import { fileNameOf } from '../../../client/export/index.ts';
import { saveFile } from '../../kit/files.ts';
import { TEXT } from './text.ts';

export interface Saving {
  /** From 0 to 1 while a long export is under way. */
  readonly done?: number;
  readonly message?: string;
  readonly isError?: boolean;
}

export type Make = (signal: AbortSignal, onProgress: (done: number) => void) => Blob | Promise<Blob>;

/** Makes one file at a time, and says how that goes. Leaving the dialog cancels it. */
export function useSaving(): { saving: Saving; save(title: string, make: Make): Promise<void>; cancel(): void } {
  const [saving, setSaving] = useState<Saving>({});
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  return {
    saving,
    cancel: () => running.current?.abort(),
    async save(title, make) {
      if (running.current !== undefined) return;
      running.current = new AbortController();
      const { signal } = running.current;
      try {
        const blob = await make(signal, (done) => setSaving((old) => (old.done === done ? old : { done })));
        signal.throwIfAborted();
        const name = fileNameOf(title, blob);
        saveFile(name, blob);
        setSaving({ message: TEXT.saved(name, sizeText(blob.size)) });
      } catch (error) {
        setSaving(
          signal.aborted
            ? { message: TEXT.cancelled }
            : { message: TEXT.failed((error as Error).message), isError: true },
        );
      } finally {
        running.current = undefined;
      }
    },
  };
}

const sizeText = (bytes: number): string =>
  bytes < 1e6 ? `${Math.ceil(bytes / 1e3)} kB` : `${(bytes / 1e6).toFixed(1)} MB`;
