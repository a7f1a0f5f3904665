import english from '../../languages/en/scene.json';
import { catalogue } from '../../words/catalogue.ts';

/** The words that all views share. */
export const TEXT = catalogue('scene', english);
