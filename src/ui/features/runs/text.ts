import english from '../../../languages/en/runs.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('runs', english);
