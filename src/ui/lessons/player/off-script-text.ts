import english from '../../../languages/en/off-script.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('off-script', english);

/** A teacher's lesson may be in English on a page that is not. */
export const ENGLISH_WORDS_FOR = english.wordsFor;
