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
