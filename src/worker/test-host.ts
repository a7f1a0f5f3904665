import type { FromWorker, ToWorker } from '../model/channel/messages.ts';
import type { Query, QueryAnswers } from '../model/channel/query.ts';
import type { Act } from '../model/protocol/act.ts';
import type { StandingAnswer } from '../model/protocol/answer.ts';
import type { Speed } from '../model/protocol/playback.ts';
import type { Beat, Told } from '../model/protocol/story.ts';
import { Host } from './host.ts';

type OfFrame = Extract<FromWorker, { type: 'frame' }>;
type OfStory = Extract<FromWorker, { type: 'story' }>;

/** A host whose real time passes only when a test lets it. */
export class TestHost {
  readonly said: FromWorker[] = [];
  realMs = 0;
  private readonly host: Host;
  private due: { readonly at: number; readonly call: () => void }[] = [];
  private nextInput = 1;

  constructor(
    options: object = { seed: 1 },
    { playing = true, speed = 'story' as Speed } = {},
    how?: ConstructorParameters<typeof Host>[2],
  ) {
    const clock = {
      now: () => this.realMs,
      after: (ms: number, call: () => void) => void this.due.push({ at: this.realMs + ms, call }),
    };
    this.host = new Host((message) => this.said.push(message), clock, how);
    this.send({ type: 'create', options, playing, speed });
  }

  send(message: ToWorker): void {
    this.host.receive(message);
  }

  /** `joins` is false for the first act of a click, which interrupts a story. */
  input(input: Act, joins?: boolean): void {
    this.send({ type: 'input', id: this.nextInput++, input, joins });
  }

  ask<Q extends Query>(query: Q): QueryAnswers[Q['ask']] {
    this.send({ type: 'query', id: 0, query });
    return this.said.findLast((message) => message.type === 'answer')?.answer as never;
  }

  /** Lets so much real time pass, or less when the host has nothing left to do; says how much it was. */
  pass(ms = 60_000): number {
    const from = this.realMs;
    const until = from + ms;
    while (this.due.length > 0 && this.realMs < until) {
      const [next] = this.due.sort((a, b) => a.at - b.at).splice(0, 1) as [(typeof this.due)[0]];
      this.realMs = Math.max(this.realMs, next.at);
      next.call();
    }
    return this.realMs - from;
  }

  get frame(): OfFrame {
    return this.said.findLast((message) => message.type === 'frame') as OfFrame;
  }

  get now(): number {
    return this.frame.frame.now;
  }

  get told(): Told | undefined {
    return this.frame.playback.told;
  }

  /** The answer that stands, as the page has it. */
  get standing(): StandingAnswer {
    return this.said.findLast((message) => message.type === 'answered') ?? {};
  }

  /** Beats of the present story, as the page has them. */
  get beats(): readonly Beat[] {
    const parts = this.said.filter((one): one is OfStory => one.type === 'story' && one.id === this.told?.story);
    return parts.reduce<readonly Beat[]>((beats, part) => [...beats.slice(0, part.first), ...part.beats], []);
  }
}
