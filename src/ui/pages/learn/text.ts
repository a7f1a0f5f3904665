import { TEXT as MESSAGES } from './step/text.ts';

export const TEXT = {
  ...MESSAGES,
  known: (count: number, all: number) => (count === all ? MESSAGES.allKnown : MESSAGES.known(count, all)),
};
