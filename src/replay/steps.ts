import type { Beat, Telling } from '../model/protocol/story.ts';
import type { Run } from '../model/runs/run.ts';
import type { Caption } from '../scene/kit/caption.ts';
import type { Focus } from '../scene/kit/focus.ts';
import { type Sentence, sentenceOf, waitText, writtenSentence } from '../scene/kit/sentence.ts';
import { durationText } from '../words/duration.ts';
import '../words/index.ts';
import { TEXT as STAGE } from '../scene/kit/diagram-text.ts';
import type { Replay } from './replay.ts';

export interface Step {
  /** Virtual time at which all of it has happened. The replay is not later than that, and whoever draws takes it there. */
  readonly to: number;
  /** Absent where the reader chooses. */
  readonly view?: string;
  readonly focus: Focus;
  readonly caption?: Caption;
  /** For a step of a story: its messages, and what is said while the time before it is skipped. */
  readonly beat?: Beat;
  readonly captionOfWait?: Caption;
  /** How much of the whole is done with it, from 0 to 1. */
  readonly done: number;
}

/** The moments at which something was done in a run. A story begins at each. */
export const beginningsOf = ({ inputs }: Run): number[] => [...new Set(inputs.map(({ at }) => at))];

/** The steps of the stories that begin at these moments of the loaded run. */
export async function storySteps(replay: Replay, beginnings: readonly number[], telling: Telling): Promise<Step[]> {
  const told: { beat: Beat; to: number }[] = [];
  for (const since of beginnings) {
    const { beats, endsAt } = await replay.call('run', 'story', { since, telling });
    for (const beat of beats)
      if (beat.fact.say !== 'nothing-changed' || beginnings.length === 1)
        told.push({ beat, to: beat === beats.at(-1) ? Math.max(beat.to, endsAt) : beat.to });
  }
  return told.map(({ beat, to }, i) => ({
    ...beatStep(beat, STAGE.step(i + 1, told.length)),
    to,
    done: (i + 1) / told.length,
  }));
}

export function beatStep(beat: Beat, place: string): Omit<Step, 'done'> {
  const { laterMs, meanwhile } = beat;
  const sentence = sentenceOf(beat);
  const captionOf = ({ lines }: Sentence, ...notes: (string | false | undefined)[]): Caption => ({
    lines: lines.map((line, i) => ({ ...line, isBold: i === 0 })),
    note: notes.filter(Boolean).join(' · '),
  });
  const later = laterMs !== undefined && STAGE.later(durationText(laterMs));
  return {
    beat,
    to: beat.to,
    focus: { step: beat, numbered: sentence.numbered },
    caption: captionOf(sentence, place, later, meanwhile && STAGE.meanwhile(meanwhile.unanswered, meanwhile.requests)),
    captionOfWait: captionOf(writtenSentence({ lead: waitText(beat) }), place),
  };
}
