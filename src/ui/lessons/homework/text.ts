import english from '../../../languages/en/homework-page.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('homework-page', english);
