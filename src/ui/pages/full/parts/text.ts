import english from '../../../../languages/en/app.json';
import { catalogue } from '../../../../words/catalogue.ts';
import type { Missed } from '../../../../worker/protocol.ts';

const MESSAGES = catalogue('app', english);

/** One failure often causes many more, and a notice has room for the first few only. */
const MOST_LISTED = 5;

function listOf(all: readonly Missed[]): string {
  const listed = all.slice(0, MOST_LISTED).map(({ act, why }) => `${act} (${why})`);
  return [...listed, ...(all.length > MOST_LISTED ? [`… (+${all.length - MOST_LISTED})`] : [])].join('; ');
}

export const TEXT = {
  ...MESSAGES,
  loadedWithout: (name: string, missed: readonly Missed[]) => MESSAGES.loadedWithout(name, listOf(missed)),
  loadedFailing: (name: string, failing: readonly Missed[]) => MESSAGES.loadedFailing(name, listOf(failing)),
  refused(act: string, why: string): string {
    // The engine's refusal names the fault by an id that the reader has never seen.
    if (act === 'heal') return MESSAGES.alreadyHealed;
    return why === 'context deadline exceeded' ? MESSAGES.timedOut(why) : MESSAGES.notDone(why.replace(/\.$/, ''));
  },
};
