import english from '../../../../languages/en/ideas/owners.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/owners', english);
