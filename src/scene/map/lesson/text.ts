import english from '../../../languages/en/ideas/cluster.json';
import { catalogue } from '../../../words/catalogue.ts';

/** The everyday words of the plain map. */
export const PLAIN = catalogue('ideas/cluster', english);
