import english from '../../../languages/en/acts.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('acts', english);
