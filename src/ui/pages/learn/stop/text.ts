import english from '../../../../languages/en/learn.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('learn', english);
