import english from '../../../languages/en/failures.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('failures', english);
