import { type ReactNode, useEffect, useState } from 'react';
import { hasOwnText } from '../../../model/runs/sharing.ts';
import { listed } from '../../../words/lists.ts';
import { openBackgroundEngine } from '../../session/background-engine.ts';
import { useSession } from '../../session/context.ts';
import type { Session } from '../../session/session.ts';
import { workStore } from './work.ts';

/**
 * Names the student's own Secrets and logins. They get no stand-ins, because a condition that this page does not have may
 * ask for their values.
 */
export function OwnSecrets(): ReactNode {
  const session = useSession();
  const [sentence, setSentence] = useState<string>();
  // Work can be handed in even if the engine cannot look through it.
  useEffect(() => void sentenceAbout(session).then(setSentence, console.error), [session]);
  return sentence && <p role="note">{sentence}</p>;
}

async function sentenceAbout(session: Session): Promise<string | undefined> {
  const run = await session.source.query({ ask: 'run', isQuick: true });
  if (!run || !hasOwnText(run)) return undefined;
  const { nameOf, SECRETS } = await import('../../session/private-values.ts');
  const published = workStore(session).getState().homework?.lesson;
  const engine = openBackgroundEngine();
  try {
    const { replaced } = await engine.call('sharing', 'shareable', { run, published, isLive: true });
    return replaced.length === 0 ? undefined : SECRETS.inHandIn(listed(replaced.map(nameOf)));
  } finally {
    engine.close();
  }
}
