import english from '../../languages/en/story-controls.json';
import { catalogue } from '../../words/catalogue.ts';

/** The labels of the controls that step through a story, wherever they are. */
export const STORY_TEXT = catalogue('story-controls', english);
