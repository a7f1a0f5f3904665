import english from '../../../languages/en/browser.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('browser', english);
