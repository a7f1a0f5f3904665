import english from '../../../languages/en/embed.json';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('embed', english);

export const TEXT = {
  ...MESSAGES,
  noStop: (given: string, names: readonly string[]) => MESSAGES.noStop(given, names.join(', ')),
};
