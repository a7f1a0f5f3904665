import english from '../../../../languages/en/ideas/routes.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/routes', english);
