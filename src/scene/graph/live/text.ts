import english from '../../../languages/en/apps-view.json';
import { catalogue } from '../../../words/catalogue.ts';

export const WORDS = catalogue('apps-view', english);
