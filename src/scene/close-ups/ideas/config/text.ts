import english from '../../../../languages/en/ideas/config.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/config', english);
