import english from '../../../../languages/en/ideas/autoscaling.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/autoscaling', english);
