import english from '../../../languages/en/fleet.json';
import { catalogue } from '../../../words/catalogue.ts';

export const WORDS = catalogue('fleet', english);
