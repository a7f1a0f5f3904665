import english from '../../../languages/en/ideas/kit.json';
import { catalogue } from '../../../words/catalogue.ts';

/** The words that all pictures share. */
export const TEXT = catalogue('ideas/kit', english);
