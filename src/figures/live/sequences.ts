/** Carries out the actions of a reader's moves side by side, so that one that waits never holds up the next. */

import { sleepMsOf } from '../../model/figures/actions.ts';
import { SetbackError } from '../../model/steps/setback.ts';
import { type Files, isWait, type Step } from '../../model/steps/steps.ts';
import { refusalOf } from '../../runs/history/playhead.ts';
import { PATIENCE_MS, Performer, type StepHost } from '../../runs/steps/performer.ts';
import { errorAt } from '../../runs/steps/typed-commands.ts';
import { TERMINAL, type Watch } from '../../runs/steps/watch.ts';
import type { Sequence } from '../../scene/figure/live.ts';
import { TERMINALS } from '../commands.ts';
import { TEXT } from '../text.ts';

/** By then the shell has read what was typed. */
const TYPING_MS = 50;

export interface SequenceListener {
  /** Fills in an action's variables. It throws a `SetbackError` if one stands for nothing. */
  complete(step: Step): Step;
  /** Shows the sentence that stands at this place, if there is one. Says whether it has to wait longer. */
  waitsToSay(sequence: Sequence): boolean;
  acted(): void;
  failed(sequence: Sequence, why: string): void;
}

export class Sequences {
  running: Sequence[] = [];
  readonly #performer: Performer;
  readonly #listener: SequenceListener;
  /** One entry for each act that has no answer yet. */
  readonly #unanswered: Sequence[] = [];
  #acting: Sequence | undefined;

  constructor(host: StepHost, files: Files, watch: Watch, listener: SequenceListener) {
    this.#listener = listener;
    // A performer gives up at its first refusal, so the answers do not reach it.
    const input: StepHost['input'] = (act) => {
      const sequence = this.#acting as Sequence;
      this.#unanswered.push(sequence);
      host.input(act, (outcome) => {
        this.#unanswered.splice(this.#unanswered.indexOf(sequence), 1);
        const why = refusalOf(outcome);
        if (why !== undefined) this.#fail(sequence, why);
      });
    };
    this.#performer = new Performer({ ...host, input }, files, watch);
  }

  /** Begins each action whose turn has come. */
  goOn(): void {
    for (const sequence of this.running) {
      try {
        while (this.running.includes(sequence) && this.#finishes(sequence)) {
          sequence.index++;
          sequence.begunAt = undefined;
          sequence.terminal = undefined;
        }
      } catch (error) {
        if (!(error instanceof SetbackError)) throw error;
        const { why, what } = error.setback;
        this.#fail(sequence, why === 'not-found' ? TEXT.controls.nothingFor(what) : what);
      }
    }
    this.running = this.running.filter(({ steps, index }) => index < steps.length);
  }

  /** Whether a condition that one of them waits for has come true. */
  get isWaitOver(): boolean {
    return this.running.some(({ steps, index }) => {
      const { wait } = Object(steps[index]);
      return wait !== undefined && this.#performer.watch.holds(wait);
    });
  }

  /** Begins the present action if that is still to be done, and says whether it is over. */
  #finishes(sequence: Sequence): boolean {
    const { watch } = this.#performer;
    const { now } = watch.cluster;
    const step = sequence.steps[sequence.index];
    if (step === undefined) return false;
    const isNew = sequence.begunAt === undefined;
    sequence.begunAt ??= now;
    const sleepMs = sleepMsOf(step);
    if (sleepMs !== undefined) return now >= sequence.begunAt + sleepMs;
    if (typeof step === 'object' && 'write' in step && Object.keys(step.write).length === 0)
      return !this.#listener.waitsToSay(sequence);
    if (isWait(step)) {
      if (now > sequence.begunAt + PATIENCE_MS) this.#fail(sequence, TEXT.controls.waitedInVain);
      return watch.holds((this.#listener.complete(step) as typeof step).wait);
    }
    if (isNew) this.#begin(sequence, this.#listener.complete(step));
    return now >= sequence.begunAt + TYPING_MS && !this.#unanswered.includes(sequence) && this.#hasEnded(sequence);
  }

  #begin(sequence: Sequence, step: Step): void {
    const performer = this.#performer;
    const { commands } = performer.watch;
    if (typeof step === 'string') {
      const id = TERMINALS.find((one) => this.#isFree(one));
      if (id === undefined) throw new SetbackError({ why: 'refused', path: sequence.path, what: TEXT.controls.busy });
      sequence.terminal = { id, command: step };
      performer.terminal = id;
    }
    this.#acting = sequence;
    performer.together([step], sequence.path);
    if (typeof step === 'string' && performer.terminal !== TERMINAL) commands.pop();
    this.#listener.acted();
  }

  #isFree(id: string): boolean {
    const { waitsFor } = this.#performer.watch.cluster.terminal(id, Number.MAX_SAFE_INTEGER);
    return waitsFor === 'command' && !this.running.some(({ terminal }) => terminal?.id === id);
  }

  #hasEnded(sequence: Sequence): boolean {
    if (sequence.terminal === undefined) return true;
    const { id } = sequence.terminal;
    const { cluster } = this.#performer.watch;
    const { waitsFor, status } = cluster.terminal(id, Number.MAX_SAFE_INTEGER);
    if (waitsFor !== 'command') return false;
    if (status !== 0) this.#fail(sequence, errorAt(cluster, id) ?? TEXT.controls.exitStatus(status));
    return true;
  }

  #fail(sequence: Sequence, why: string): void {
    if (!this.running.includes(sequence)) return;
    this.running = this.running.filter((one) => one !== sequence);
    this.#listener.failed(sequence, why);
  }
}
