import english from '../../../languages/en/create.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('create', english);
