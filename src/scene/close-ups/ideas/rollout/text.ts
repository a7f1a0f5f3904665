import english from '../../../../languages/en/ideas/rollout.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/rollout', english);
