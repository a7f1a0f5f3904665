import english from '../../../../languages/en/ideas/drain.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/drain', english);
