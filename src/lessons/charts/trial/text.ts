import english from '../../../languages/en/trial.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('trial', english);
