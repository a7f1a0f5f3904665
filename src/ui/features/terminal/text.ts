import english from '../../../languages/en/terminal.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('terminal', english);
