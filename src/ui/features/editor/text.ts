import english from '../../../languages/en/editor.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('editor', english);
