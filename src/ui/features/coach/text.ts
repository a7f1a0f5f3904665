import english from '../../../languages/en/coach.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('coach', english);

/** A teacher's lesson may be in English on a page that is not. */
export const ENGLISH_WORDS_FOR = english.wordsFor;
