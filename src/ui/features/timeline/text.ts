import english from '../../../languages/en/timeline.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('timeline', english);
