import english from '../../languages/en/translation.json';
import { catalogue } from '../../words/catalogue.ts';

export const NOTE = catalogue('translation', english);
