import { readingMs } from '../../words/reading-time.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

interface Notice {
  timer?: ReturnType<typeof setTimeout>;
}

const noticeOf = perSession((): Notice => ({}));

export function say(session: Session, text: string): void {
  const notice = noticeOf(session);
  clearTimeout(notice.timer);
  session.said.setState({ text });
  // The eye has to find a notice first, whatever the reader's pace is.
  notice.timer = setTimeout(() => session.said.setState({ text: undefined }), readingMs(text, 'calm'));
}

/** Work that ends sooner than this needs no word. */
const BLINK_MS = 400;

/** Says what is being done, for as long as it takes. */
export async function sayWhile<Result>(session: Session, underWay: string, work: Promise<Result>): Promise<Result> {
  const timer = setTimeout(() => session.said.setState({ underWay }), BLINK_MS);
  try {
    return await work;
  } finally {
    clearTimeout(timer);
    session.said.setState({ underWay: undefined });
  }
}
