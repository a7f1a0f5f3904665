import english from '../../../languages/en/lesson/store.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('lesson/store', english);
