import english from '../../../languages/en/compare.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('compare', english);
