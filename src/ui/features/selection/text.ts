import english from '../../../languages/en/inspector/offers.json';
import { catalogue } from '../../../words/catalogue.ts';

const MESSAGES = catalogue('inspector/offers', english);

export const OFFERS = {
  ...MESSAGES,
  wouldFit: (cpu: string) => MESSAGES.wouldFit(cpu, !cpu.endsWith('m') && cpu !== '1'),
};
