import { MAX_SEAT_BYTES, SEAT_MS, type Seat } from './wire.ts';

const MOST_SEATS = 50_000;
const MOST_QUESTIONS = 200;

/** Who is in the room, and what they have answered. Anybody may have written what comes in. */
export class Seats {
  private readonly heardAt = new Map<string, number>();
  /** By question and student; an answer stays when its student leaves. */
  private readonly votes = new Map<string, Map<string, number>>();

  /** Takes in what a student says; true when they need the whole run. */
  hear(payload: Uint8Array): boolean {
    const { id, vote, isBehind, isGone } = seatOf(payload);
    if (typeof id !== 'string') return false;
    this.heardAt.delete(id);
    if (!isGone && this.heardAt.size < MOST_SEATS) this.heardAt.set(id, Date.now());
    const votes = vote && this.votes.get(vote.question);
    if (votes && votes.size < MOST_SEATS) votes.set(id, vote.answer);
    return isBehind === true;
  }

  /** How many have been heard of lately. */
  count(): number {
    for (const [id, at] of this.heardAt) {
      if (Date.now() - at < 5 * SEAT_MS) break;
      this.heardAt.delete(id);
    }
    return this.heardAt.size;
  }

  /** How many have chosen each answer. Answers count from the first time that this is asked of a question. */
  tally(question: string, answers: number): number[] {
    const votes = this.votes.get(question) ?? new Map<string, number>();
    this.votes.set(question, votes);
    if (this.votes.size > MOST_QUESTIONS) this.votes.delete(this.votes.keys().next().value as string);
    const chosen = [...votes.values()];
    return Array.from({ length: answers }, (_, answer) => chosen.filter((one) => one === answer).length);
  }
}

function seatOf(payload: Uint8Array): Partial<Seat> {
  try {
    return payload.length > MAX_SEAT_BYTES ? {} : (JSON.parse(new TextDecoder().decode(payload)) ?? {});
  } catch {
    return {};
  }
}
