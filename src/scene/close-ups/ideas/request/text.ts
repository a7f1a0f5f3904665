import english from '../../../../languages/en/ideas/request.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/request', english);
