import english from '../../../languages/en/ideas/replicas.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/replicas', english);
