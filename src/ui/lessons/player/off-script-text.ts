import english from '../../../languages/en/off-script.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('off-script', english);
