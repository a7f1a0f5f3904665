import english from '../../../languages/en/handout.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('handout', english);
