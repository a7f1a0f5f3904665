import english from '../../../../languages/en/ideas/jobs.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/jobs', english);
