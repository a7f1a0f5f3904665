import english from '../../../languages/en/lesson.json';
import type { Setback } from '../../../model/steps/setback.ts';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('lesson', english);

export const TEXT = {
  ...MESSAGES,
  setback(stop: string, line: number | undefined, { why, what, found }: Setback): string {
    const { setbacks } = MESSAGES;
    if (why === 'refused' || why === 'not-found') return setbacks[why](stop, line, what);
    return found === undefined ? setbacks.endless(stop, line, what) : setbacks.timeout(stop, line, what, found);
  },
};
