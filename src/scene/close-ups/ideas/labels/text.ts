import english from '../../../../languages/en/ideas/labels.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/labels', english);
