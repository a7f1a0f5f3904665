import english from '../../../languages/en/summaries.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('summaries', english);
