import english from '../../../../languages/en/ideas/limits.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/limits', english);
