import english from '../../languages/en/cloud.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('cloud', english);
