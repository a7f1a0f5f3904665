import english from '../../../../languages/en/ideas/namespaces.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/namespaces', english);
