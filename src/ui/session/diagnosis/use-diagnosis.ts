/** Keeps the session's diagnosis up to date by asking the engine, for as long as a component shows it. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { QueryAnswers } from '../../../model/channel/query.ts';
import { withBlame } from '../../../model/protocol/blame.ts';
import { heldAt, heldUsers } from '../../../model/protocol/held-back.ts';
import { isHarmful } from '../../../scene/health/what-is-said.ts';
import { useSession } from '../context.ts';
import { perSession } from '../per-session.ts';
import type { Session } from '../session.ts';
import { heldBackIn } from '../story-state.ts';
import { lastChangeAmong } from './standing.ts';
import { type DiagnosisState, diagnosisStore, withoutCauses, withPresentShares } from './store.ts';

/** Real time between two questions. The engine spends at most about a tenth of its time on them. */
const LEAST_PAUSE_MS = 150;
const MOST_PAUSE_MS = 1_000;
const MOST_PAUSE_WHEN_CROWDED_MS = 5_000;
const PAUSE_PER_MS = 10;

/** While it is not wanted, the engine is not asked. */
export function useDiagnosis(isWanted = true): DiagnosisState {
  const session = useSession();
  useEffect(() => (isWanted ? followDiagnosis(session) : undefined), [session, isWanted]);
  return useStore(diagnosisStore(session));
}

/** Returns the function that ends this. */
export const followDiagnosis = (session: Session): (() => void) => followerOf(session).join();

export function dismissRefusals(session: Session): void {
  diagnosisStore(session).setState({ dismissedAt: session.mirror.now });
  followerOf(session).askSoon();
}

const followerOf = perSession((session) => new Follower(session));

class Follower {
  readonly #session: Session;
  #readers = 0;
  #stops: (() => void)[] = [];
  /** A question is under way, or the pause after it. */
  #isBusy = false;
  #isOutdated = false;
  /** The reader has done something since the last question. */
  #isUrgent = false;
  /** The pause is a long one, because all was well when it began. */
  #isResting = false;
  #pause: ReturnType<typeof setTimeout> | undefined;
  #run: number | undefined;
  #answer: NonNullable<QueryAnswers['diagnosis']> | undefined;

  constructor(session: Session) {
    this.#session = session;
  }

  /** Returns the function that leaves again. */
  join(): () => void {
    const { mirror } = this.#session;
    if (this.#readers++ === 0) {
      this.#stops = [
        mirror.subscribe('frame', () => (this.#isResting && !mirror.isAtRest ? this.askSoon() : this.#ask())),
        mirror.subscribe('users', () => this.#show()),
        mirror.subscribe('marks', () => this.askSoon()),
        mirror.subscribe('place', () => this.askSoon()),
        // The top bar has to be about the same moment as the sentence.
        this.#session.story.subscribe(({ told }, before) => {
          if (told?.beat !== before.told?.beat || told?.isShown !== before.told?.isShown) this.askSoon();
        }),
        diagnosisStore(this.#session).subscribe((now, before) => {
          if (now.isSecret !== before.isSecret) this.askSoon();
          else if (now.blame !== before.blame) this.#show();
        }),
      ];
      this.#ask();
    }
    return () => {
      if (--this.#readers === 0) for (const stop of this.#stops) stop();
    };
  }

  /** After something that the reader has done, it does not wait for the end of its pause. */
  askSoon(): void {
    this.#isUrgent = true;
    this.#isOutdated = true;
    if (this.#pause !== undefined || !this.#isBusy) this.#resume();
  }

  #resume(): void {
    clearTimeout(this.#pause);
    this.#pause = undefined;
    this.#isBusy = false;
    this.#isResting = false;
    if (this.#isOutdated && this.#readers > 0) this.#ask();
  }

  #ask(): void {
    const { source, mirror, closed } = this.#session;
    this.#isOutdated = true;
    if (this.#isBusy || closed.aborted || !mirror.ready || !source.isConnected()) return;
    this.#isBusy = true;
    this.#isOutdated = false;
    this.#isUrgent = false;
    const askedAt = performance.now();
    void source.query({ ask: 'diagnosis', dismissedAt: this.#dismissedAt() }).then((diagnosis) => {
      this.#answer = diagnosis ?? this.#answer;
      this.#show();
      const most = mirror.isCrowded ? MOST_PAUSE_WHEN_CROWDED_MS : MOST_PAUSE_MS;
      this.#isResting = mirror.isAtRest && diagnosis?.findings.length === 0 && !(mirror.isCrowded || this.#isUrgent);
      const least = this.#isResting ? MOST_PAUSE_MS : LEAST_PAUSE_MS;
      const pauseMs = Math.min(most, Math.max(least, PAUSE_PER_MS * (performance.now() - askedAt)));
      // A step has come to stand while this answer was on its way, so it is about an earlier moment.
      const isBehind = this.#isUrgent && this.#session.story.getState().told?.isShown;
      this.#pause = setTimeout(() => this.#resume(), isBehind && !mirror.isCrowded ? 0 : pauseMs);
    });
  }

  /** A dismissal ends with its run, and with a rewind to before it. */
  #dismissedAt(): number | undefined {
    const { mirror } = this.#session;
    const store = diagnosisStore(this.#session);
    const { dismissedAt } = store.getState();
    const isOver = this.#run !== mirror.run || mirror.now < (dismissedAt ?? 0);
    this.#run = mirror.run;
    if (isOver && dismissedAt !== undefined) store.setState({ dismissedAt: undefined });
    return isOver ? undefined : dismissedAt;
  }

  #show(): void {
    if (this.#answer === undefined) return;
    const { apps, typedWriteAt } = this.#answer;
    const lastChange = lastChangeAmong(this.#session.mirror.marks, typedWriteAt);
    const { mirror, story } = this.#session;
    const users = heldUsers(mirror.users, heldAt(heldBackIn(story.getState()), mirror.now));
    const all = withPresentShares(this.#answer.findings, users);
    const store = diagnosisStore(this.#session);
    const before = store.getState();
    const findings = before.isSecret ? withoutCauses(all) : withBlame(all, before.blame);
    const suspected = JSON.stringify(all.flatMap((one) => (isHarmful(one) ? one.id : [])).sort());
    const isSame = JSON.stringify(findings) === JSON.stringify(before.findings);
    const isAsBefore = apps === before.apps && suspected === before.suspected && lastChange === before.lastChange;
    if (isSame && before.isKnown && isAsBefore) return;
    store.setState({ apps, suspected, lastChange, findings: isSame ? before.findings : findings, isKnown: true });
  }
}
