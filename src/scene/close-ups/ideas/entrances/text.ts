import english from '../../../../languages/en/ideas/entrances.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/entrances', english);
