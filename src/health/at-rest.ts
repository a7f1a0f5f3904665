/** The most important thing that is true of a cluster now, from the same lines as its health. */
import type { HealthLine } from '../model/cluster.ts';
import type { Situation } from '../scene/kit/scene.ts';
import { say } from '../words/index.ts';
import type { Apps } from './apps/apps.ts';
import type { AppLine } from './apps/line.ts';
import { summaryOf } from './summary.ts';
import { sentence, TEXT } from './text.ts';

/** What users notice comes first, then what keeps Kubernetes from repairing it, and then what is only waiting. */
export function troubleOf(health: readonly HealthLine[], { lines: [worst] }: Apps): Situation | undefined {
  if (worst?.state === 'fails') return ofApp(worst);
  const { state, text, line } = summaryOf(health);
  const ofCluster = line && withoutRepeat(text, say(line.fact));
  if (state === 'stopped' || worst?.state !== 'waits') return ofCluster;
  return ofApp(worst);
}

export function calmOf({ count, lines: [first] }: Apps): Situation {
  if (first !== undefined) return ofApp(first);
  if (count === 0) return { lead: TEXT.rest.empty, rest: TEXT.rest.emptyHint };
  return { lead: TEXT.rest.fine(count), rest: TEXT.rest.fineHint };
}

const withoutRepeat = (brief: string, whole: string): Situation =>
  whole.startsWith(brief) ? { lead: whole, rest: '' } : { lead: stopped(brief), rest: whole };

const ofApp = ({ brief, why }: AppLine): Situation => ({ lead: stopped(sentence(say(brief))), rest: say(why) });

const stopped = (text: string): string => text.replace(/[^.]$/, '$&.');
