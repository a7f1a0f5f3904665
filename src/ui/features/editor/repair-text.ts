import english from '../../../languages/en/repairs.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('repairs', english);
