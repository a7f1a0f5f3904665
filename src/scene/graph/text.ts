import english from '../../languages/en/app-diagram.json';
import { catalogue } from '../../words/catalogue.ts';

export const WORDS = catalogue('app-diagram', english);
