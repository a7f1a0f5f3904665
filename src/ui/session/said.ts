import { wordCount } from '../../words/writing.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

/** Real time for the eye to find a sentence, and for each of its words. */
const FOUND_MS = 2_000;
const WORD_MS = 350;

interface Notice {
  timer?: ReturnType<typeof setTimeout>;
}

const noticeOf = perSession((): Notice => ({}));

export function say(session: Session, text: string): void {
  const notice = noticeOf(session);
  clearTimeout(notice.timer);
  session.said.setState({ text });
  notice.timer = setTimeout(() => session.said.setState({ text: undefined }), FOUND_MS + WORD_MS * wordCount(text));
}
