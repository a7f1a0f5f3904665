import english from '../../../languages/en/clusters.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('clusters', english);
