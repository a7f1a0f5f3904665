import english from '../../../languages/en/teach/button.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('teach/button', english);
