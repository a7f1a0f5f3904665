import english from '../../../languages/en/own-project.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('own-project', english);
