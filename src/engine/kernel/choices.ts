/**
 * What a cluster chooses at random and a user may then refer to: generated names, UIDs, addresses, the node of a pod.
 * Any change to the engine shifts the random streams, so a saved run brings these choices along, and the cluster that
 * replays it makes the same ones again.
 */
import type { SavedChoices } from '../../model/protocol/choices.ts';
import type { Stream } from './random.ts';
import type { Address, Chooser, Env } from './types.ts';

/** One choice. Each points to the one before it, so that a moment keeps them all by keeping the last. */
export interface Choice {
  /** What was chosen and for what, such as `clusterIP default/web`. The same key can come up many times. */
  readonly key: string;
  readonly value: string;
  readonly at: number;
  readonly by: Address;
  /** The position of that process's random stream after the choice. */
  readonly position: number;
  readonly previous: Choice | undefined;
}

/** All choices up to this one, oldest first. */
export function choicesUpTo(last: Choice | undefined): Choice[] {
  const all: Choice[] = [];
  for (let choice = last; choice !== undefined; choice = choice.previous) all.push(choice);
  return all.reverse();
}

/** The last of these choices, which are oldest first. */
export const linked = (choices: readonly Omit<Choice, 'previous'>[]): Choice | undefined =>
  choices.reduce<Choice | undefined>((previous, choice) => ({ ...choice, previous }), undefined);

interface Clock {
  readonly now: number;
  readonly streams: ReadonlyMap<Address, Stream>;
}

/** The choices that a cluster has made, and those that a saved run wants it to make. */
export class Choices implements Chooser {
  readonly saved: SavedChoices | undefined;
  last: Choice | undefined;
  private readonly clock: Clock;
  private readonly reserved: ReadonlySet<string>;
  /** For each key of `saved`, how often it has come up. */
  private readonly counts = new Map<string, number>();

  constructor(clock: Clock, saved?: SavedChoices, last?: Choice) {
    this.clock = clock;
    this.saved = saved;
    this.last = last;
    this.reserved = new Set(Object.values(saved ?? {}).flatMap((values) => Object.values(values)));
    if (saved !== undefined) for (const { key } of choicesUpTo(last)) this.count(key, 1);
  }

  /** Whether a value has to stay free because the saved run gives it to something else. */
  isReserved(key: string, value: string): boolean {
    return this.reserved.has(value) && this.wanted(key) !== value;
  }

  choose(by: Address, key: string, drawn: string, isPossible?: (value: string) => boolean): string {
    const wanted = this.wanted(key);
    const value = wanted !== undefined && (isPossible?.(wanted) ?? true) ? wanted : drawn;
    const { now, streams } = this.clock;
    this.last = { key, value, at: now, by, position: streams.get(by)?.position ?? 0, previous: this.last };
    this.count(key, 1);
    return value;
  }

  /** The choices made for a request count only if the request is accepted. */
  tentatively<T>(make: () => T, isKept: (result: T) => boolean): T {
    const before = this.last;
    const result = make();
    if (isKept(result)) return result;
    for (; this.last !== undefined && this.last !== before; this.last = this.last.previous)
      this.count(this.last.key, -1);
    return result;
  }

  private wanted(key: string): string | undefined {
    return this.saved?.[key]?.[this.counts.get(key) ?? 0];
  }

  private count(key: string, by: number): void {
    if (this.saved?.[key] !== undefined) this.counts.set(key, (this.counts.get(key) ?? 0) + by);
  }
}

/** What a saved run has at this place if that is still possible, and otherwise what was just drawn. */
export const choose = (env: Env, key: string, drawn: string, isPossible?: (value: string) => boolean): string =>
  env.choices?.choose(env.self, key, drawn, isPossible) ?? drawn;

export const isReserved = (env: Env, key: string, value: string): boolean =>
  env.choices?.isReserved(key, value) ?? false;

/** The same for a value that nothing else may get. */
export function chooseUnique(
  env: Env,
  key: string,
  drawn: string,
  drawAgain: () => string,
  isPossible?: (value: string) => boolean,
): string {
  let value = drawn;
  while (isReserved(env, key, value)) value = drawAgain();
  return choose(env, key, value, isPossible);
}
