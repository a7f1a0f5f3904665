import english from '../../../languages/en/dock.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('dock', english);
