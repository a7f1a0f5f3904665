import english from '../../../../languages/en/ideas/pod.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/pod', english);
