import english from '../../../../languages/en/app.json';
import { catalogue } from '../../../../words/catalogue.ts';
import type { Missed } from '../../../../worker/protocol.ts';

const MESSAGES = catalogue('app', english);

export const TEXT = {
  ...MESSAGES,
  loadedWithout: (name: string, missed: readonly Missed[]) =>
    MESSAGES.loadedWithout(name, missed.map(({ act, why }) => `${act} (${why})`).join('; ')),
  refused(act: string, why: string): string {
    // The engine's refusal names the fault by an id that the reader has never seen.
    if (act === 'heal') return MESSAGES.alreadyHealed;
    return why === 'context deadline exceeded' ? MESSAGES.timedOut(why) : MESSAGES.notDone(why.replace(/\.$/, ''));
  },
};
