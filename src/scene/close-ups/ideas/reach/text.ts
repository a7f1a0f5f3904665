import english from '../../../../languages/en/ideas/reach.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/reach', english);
