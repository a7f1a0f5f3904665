import english from '../../../languages/en/edit-calls.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('edit-calls', english);
