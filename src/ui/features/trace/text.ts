import english from '../../../languages/en/trace.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('trace', english);
