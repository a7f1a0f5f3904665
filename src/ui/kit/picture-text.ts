import questions from '../../languages/en/ideas/questions.json';
import english from '../../languages/en/ideas/stage.json';
import { catalogue } from '../../words/catalogue.ts';

/** The words of the controls around the picture of an idea. */
export const STAGE_TEXT = catalogue('ideas/stage', english);

/** The title of each picture, and the question that it answers. */
export const QUESTIONS = catalogue('ideas/questions', questions);
