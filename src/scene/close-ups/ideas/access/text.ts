import english from '../../../../languages/en/ideas/access.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/access', english);
