import english from '../../../languages/en/dock-steps.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('dock-steps', english);
