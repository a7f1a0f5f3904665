import english from '../../../languages/en/messages.json';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('messages', english);

export const TEXT = {
  ...MESSAGES,
  count: (shown: number, all: number) => (shown === all ? `${all}` : MESSAGES.count(shown, all)),
};
