import english from '../../../../languages/en/app.json';
import type { LoadReport, Missed } from '../../../../model/runs/run.ts';
import { catalogue } from '../../../../words/catalogue.ts';
import { translatedOutput, translatedSubject } from '../../../../words/output.ts';
import { withoutStop } from '../../../../words/writing.ts';
import { differencesIn } from '../../../session/old-runs.ts';

const MESSAGES = catalogue('app', english);

/** One failure often causes many more, and a notice has room for the first few only. */
const MOST_LISTED = 5;

function firstOf(all: readonly string[]): string {
  const rest = all.length > MOST_LISTED ? [`… (+${all.length - MOST_LISTED})`] : [];
  return [...all.slice(0, MOST_LISTED), ...rest].join('; ');
}

const listOf = (all: readonly Missed[]): string =>
  firstOf(all.map(({ act, why }) => `${translatedSubject(act)} (${translatedOutput(why)})`));

export const TEXT = {
  ...MESSAGES,
  loadedDiffers: (name: string, differences: NonNullable<LoadReport['differences']>) =>
    MESSAGES.loadedDiffers(name, firstOf(differencesIn({ differences }))),
  loadedWithout: (name: string, missed: readonly Missed[]) => MESSAGES.loadedWithout(name, listOf(missed)),
  loadedFailing: (name: string, failing: readonly Missed[]) => MESSAGES.loadedFailing(name, listOf(failing)),
  refused(act: string, why: string): string {
    // The engine's refusal names the fault by an id that the reader has never seen.
    if (act === 'heal') return MESSAGES.alreadyHealed;
    return why === 'context deadline exceeded' ? MESSAGES.timedOut(why) : MESSAGES.notDone(withoutStop(why));
  },
};
