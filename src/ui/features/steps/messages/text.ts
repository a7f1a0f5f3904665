import english from '../../../../languages/en/every-message.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('every-message', english);
