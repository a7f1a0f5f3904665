import english from '../../languages/en/faults.json';
import { catalogue } from '../../words/catalogue.ts';
import { TEXT as ACTIVE } from './active-fault-text.ts';

const MESSAGES = catalogue('faults', english);

export const TEXT = {
  ...ACTIVE,
  ...MESSAGES,
  options: MESSAGES.options as Readonly<Record<string, string>>,
};
