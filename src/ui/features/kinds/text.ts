import english from '../../../languages/en/kinds/about.json';
import { catalogue } from '../../../words/catalogue.ts';

export const ABOUT = catalogue('kinds/about', english);
