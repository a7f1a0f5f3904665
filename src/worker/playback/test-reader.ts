import '../../engine/index.ts';
import web from '../../examples/web.yaml?raw';
import type { Act } from '../../model/protocol/act.ts';
import type { Countdown } from '../../model/protocol/playback.ts';
import type { Kept } from '../../model/protocol/story.ts';
import { TestHost } from '../test-host.ts';

export const typed = (line: string): Act => ({ act: 'type', terminal: '1', text: `${line}\n` });

/** Reads each step for a few seconds, and then lets the story go on, as the page does. */
export class Reader extends TestHost {
  constructor({ isOn = true, isBrisk = false, workers = 2, text = web } = {}) {
    super({ seed: 1, workers });
    this.send({ type: 'freePlay', isOn, isBrisk });
    this.act({ act: 'apply', text });
    this.send({ type: 'runUntilIdle' });
    this.pass();
  }

  get countdown(): Countdown | undefined {
    return this.frame.playback.countdown;
  }

  get step(): string | undefined {
    return this.beats[this.told?.beat ?? -1]?.fact.say;
  }

  /** What the present story keeps of the one before, as the page has it. */
  get keeps(): Kept | undefined {
    return this.said.flatMap((one) => (one.type === 'story' && one.id === this.told?.story ? one : [])).at(-1)?.keeps;
  }

  act(input: Act): this {
    this.send({ type: 'input', id: 0, input, still: false });
    return this;
  }

  /** Until a countdown begins or the story ends. */
  readOn(): this {
    for (let steps = 0; steps < 40; steps++) {
      this.pass(5_000);
      if (this.countdown !== undefined || (this.told?.isShown && this.told.beat === this.beats.length - 1)) break;
      this.send({ type: 'beat', to: 'onward' });
    }
    return this;
  }

  /** How far the clock goes in so much real time. */
  runFor(realMs: number): number {
    const { now } = this;
    this.send({ type: 'beat', to: 'onward' });
    this.pass(realMs);
    return this.now - now;
  }
}
