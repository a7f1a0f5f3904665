/** Plays the build's recording of the opening, in a session of its own, until the engine is there. */

import type { PastRequest } from '../../../model/pictures/past.ts';
import type { RecordedMoment, RecordedVisit } from '../../../model/runs/first-visit.ts';
import { createSession } from '../../session/create-session.ts';
import { createReadOnlySource } from '../../session/read-only-source.ts';
import type { Session } from '../../session/session.ts';

const MOST_REQUESTS = 12;

export class Prelude {
  readonly session: Session;
  /** The plug that was pulled, and the virtual time at which the recording has that. */
  cut: { readonly node: string; readonly at: number } | undefined;
  readonly #recording: RecordedVisit;
  readonly #source = createReadOnlySource();
  #left: RecordedMoment[];
  #requests: readonly PastRequest[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(recording: RecordedVisit) {
    this.#recording = recording;
    this.#left = [...recording.calm];
    // The picture of the opening asks only for the requests.
    const query = async (): Promise<never> => this.#requests as never;
    this.session = createSession({ ...this.#source, isConnected: () => true, query });
    this.#playOn();
  }

  /** False if that is not in the recording. Nothing shows the time before a cut, so the rest of the calm is skipped. */
  pull(node: string): boolean {
    const moments = this.#recording.cuts[node];
    if (this.cut !== undefined || moments?.[0] === undefined) return false;
    this.cut = { node, at: moments[0].frame.now };
    for (const moment of this.#left) this.#show(moment);
    this.#left = [...moments];
    this.#playOn();
    return true;
  }

  pause(): void {
    clearTimeout(this.#timer);
  }

  #playOn(): void {
    this.pause();
    const moment = this.#left.shift();
    if (moment === undefined) return;
    this.#show(moment);
    const next = this.#left[0];
    if (next !== undefined) this.#timer = setTimeout(() => this.#playOn(), next.frame.now - moment.frame.now);
  }

  #show({ frame, requests }: RecordedMoment): void {
    this.#requests = [...this.#requests, ...requests].sort((one, other) => one.id - other.id).slice(-MOST_REQUESTS);
    this.#source.emit({ type: 'frame', epoch: 0, frame, playback: { playing: true, speed: 1, rate: 1 } });
  }
}
