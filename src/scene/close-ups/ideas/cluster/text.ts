import english from '../../../../languages/en/ideas/cluster.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/cluster', english);
