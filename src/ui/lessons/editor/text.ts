import english from '../../../languages/en/lesson-editor.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('lesson-editor', english);
