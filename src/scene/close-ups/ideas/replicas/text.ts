import english from '../../../../languages/en/ideas/replicas.json';
import operator from '../../../../languages/en/ideas/replicas-operator.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/replicas', english);
export const OPERATOR = catalogue('ideas/replicas-operator', operator);
