import english from '../../../../languages/en/caption.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('caption', english);
