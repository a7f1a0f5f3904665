import english from '../../../../languages/en/ideas/rules.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/rules', english);
