import english from '../../languages/en/diagram.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('diagram', english);
