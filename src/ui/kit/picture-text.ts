import english from '../../languages/en/ideas/stage.json';
import { catalogue } from '../../words/catalogue.ts';

/** The words of the controls around the picture of an idea. */
export const STAGE_TEXT = catalogue('ideas/stage', english);
