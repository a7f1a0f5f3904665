import type { ClusterOptions } from '../../model/cluster.ts';
import type { StopData } from '../../model/lessons/calls.ts';
import type { FrameMessage, FromWorker } from '../protocol.ts';

/** What the engine said during the build of how most visits begin: see docs/decisions/0005-recorded-first-frame.md. */
export interface Recording {
  /** The first frame of the default cluster, without the objects that no diagram shows. */
  readonly first: FrameMessage;
  /** The first act of the first visit, as `actText` writes it. */
  readonly act: string;
  /** All that follows that act until the first step has been told, each with the real ms since the act. */
  readonly step: readonly (readonly [atMs: number, message: FromWorker])[];
}

/** The cluster that the page shows when its address asks for nothing else. */
export const RECORDED: ClusterOptions = { seed: 1 };

/** The script that has the recording, which the build puts beside the page's own (scripts/recorded-start.ts). */
export const RECORDED_SCRIPT = 'recorded-start';

/** What that script says. */
export interface RecordedScope {
  recording?: Recording;
}

export function isRecorded(options: ClusterOptions): boolean {
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return given.length === 1 && options.seed === RECORDED.seed;
}

/** All of a stop that decides what its act does. Its sentences depend on the reader's language. */
export const actText = ({ stop, files, names }: StopData): string => JSON.stringify([stop.do, files, names]);

/** The recording, as soon as the page has it. Only the full page of a build has one. */
export async function loadRecording(): Promise<Recording | undefined> {
  const scope = globalThis as RecordedScope;
  const script = globalThis.document?.querySelector(`script[src*="${RECORDED_SCRIPT}"]`);
  if (script && scope.recording === undefined) {
    await new Promise((resolve) => {
      // Running the script and showing its first frame are too much for one task.
      script.addEventListener('load', () => setTimeout(resolve));
      script.addEventListener('error', resolve);
    });
  }
  return scope.recording;
}
