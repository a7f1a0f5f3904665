import english from '../../../../languages/en/ideas/capacity.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/capacity', english);
