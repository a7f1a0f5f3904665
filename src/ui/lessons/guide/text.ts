import english from '../../../languages/en/guide.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('guide', english);
