import english from '../../../languages/en/dump.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('dump', english);
