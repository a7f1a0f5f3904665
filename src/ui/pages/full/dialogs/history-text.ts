import english from '../../../../languages/en/app/history.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('app/history', english);
