import english from '../../../languages/en/requests/calls.json';
import { catalogue } from '../../../words/catalogue.ts';

export const CALLS = catalogue('requests/calls', english);
