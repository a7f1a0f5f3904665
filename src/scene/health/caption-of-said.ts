/** What a page says, as the caption of an exported picture. */
import { say } from '../../words/index.ts';
import { type Caption, captionOfSituation } from '../kit/caption.ts';
import { sentenceOf, waitText } from '../kit/sentence.ts';
import { wordsOfAnswer } from './answer-lead.ts';
import { wordsOfVerdict } from './at-rest.ts';
import type { Said } from './what-is-said.ts';

export function captionOfSaid(said: Said): Caption | undefined {
  switch (said.voice) {
    case 'step':
    case 'coming':
    case 'earlier':
      return { lines: sentenceOf(said.beat).lines.map((line, i) => ({ ...line, isBold: i === 0 })) };
    case 'wait':
      return captionOfSituation({ lead: waitText(said.beat), rest: '' });
    case 'written':
    case 'picture':
      return captionOfSituation(said.words);
    case 'answer':
      return captionOfSituation(wordsOfAnswer(said.lines));
    case 'event':
      return captionOfSituation({ lead: say(said.event.fact), rest: '' });
    case 'finding':
    case 'health':
      return captionOfSituation(wordsOfVerdict(said));
    // Its second line invites a click.
    case 'calm':
      return captionOfSituation({ lead: wordsOfVerdict(said).lead, rest: '' });
    case 'none':
      return undefined;
  }
}
