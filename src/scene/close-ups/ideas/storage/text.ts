import english from '../../../../languages/en/ideas/storage.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/storage', english);
