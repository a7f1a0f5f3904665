import english from '../../../../languages/en/ideas/placement.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/placement', english);
