import english from '../../../../languages/en/ideas/shutdown.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/shutdown', english);
