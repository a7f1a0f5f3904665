/** The objects in the editor's text. The engine reads them, exactly as it would for an apply. */
import type { ManifestOutline } from '../../../model/channel/query.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';

interface OutlineStore {
  /** It follows the text with a short delay. */
  readonly outline?: ManifestOutline & { readonly text: string };
}

export const outlineStore = perSession(() => createImmerStore<OutlineStore>({}));

const READ_AFTER_MS = 250;

const readingOf = perSession((): { timer?: ReturnType<typeof setTimeout> } => ({}));

/** Reads the text once the typing pauses. */
export function readSoon(session: Session, textNow: () => string): void {
  const reading = readingOf(session);
  clearTimeout(reading.timer);
  const timer = setTimeout(async () => {
    if (session.mirror.run <= 0 || !session.source.isConnected()) return readSoon(session, textNow);
    const text = textNow();
    const outline = await session.source.query({ ask: 'outline', text });
    // An engine that has stopped has no answer.
    if (reading.timer === timer)
      outlineStore(session).setState({ outline: outline ? { ...outline, text } : undefined });
  }, READ_AFTER_MS);
  reading.timer = timer;
}
