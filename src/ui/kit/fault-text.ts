import english from '../../languages/en/faults.json';
import { catalogue } from '../../words/catalogue.ts';

const MESSAGES = catalogue('faults', english);

export const TEXT = {
  ...MESSAGES,
  options: MESSAGES.options as Readonly<Record<string, string>>,
};
