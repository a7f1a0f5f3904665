import english from '../../../../languages/en/ideas/load.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/load', english);
