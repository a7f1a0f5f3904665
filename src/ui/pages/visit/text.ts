import english from '../../../languages/en/visit.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('visit', english);
