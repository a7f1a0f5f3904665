/** Asks an engine of its own about the Secrets and logins in runs. */

import english from '../../languages/en/share-later.json';
import type { Run } from '../../model/runs/run.ts';
import { hasOwnText, type Private } from '../../model/runs/sharing.ts';
import { catalogue } from '../../words/catalogue.ts';
import { listed } from '../../words/lists.ts';
import { openBackgroundEngine } from './background-engine.ts';
import { say } from './said.ts';
import type { Session } from './session.ts';

export const SECRETS = catalogue('share-later', english);

const MOST_NAMED = 3;

export const nameOf = ({ is, name }: Private): string =>
  is === 'secret' ? `Secret ${name}`.trim() : SECRETS.login(name);

/** Says so if a file that was just saved, with this run and these drafts, holds Secrets or logins. */
export async function saySecretsInFile(session: Session, run: Run, texts: readonly string[]): Promise<void> {
  if (!hasOwnText(run) && run.branches === undefined && texts.length === 0) return;
  const engine = openBackgroundEngine();
  try {
    const names = (await engine.call('sharing', 'privateIn', { run, texts })).map(nameOf);
    const more = names.length > MOST_NAMED ? [SECRETS.more(names.length - MOST_NAMED)] : [];
    if (names.length > 0) say(session, SECRETS.inFile(listed([...names.slice(0, MOST_NAMED), ...more])));
  } catch {
    say(session, SECRETS.maybeInFile);
  } finally {
    engine.close();
  }
}
