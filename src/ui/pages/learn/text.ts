import english from '../../../languages/en/learn.json';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('learn', english);

export const TEXT = {
  ...MESSAGES,
  known: (count: number, all: number) => (count === all ? MESSAGES.allKnown : MESSAGES.known(count, all)),
};
