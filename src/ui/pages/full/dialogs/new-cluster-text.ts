import english from '../../../../languages/en/app/new-cluster.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('app/new-cluster', english);
