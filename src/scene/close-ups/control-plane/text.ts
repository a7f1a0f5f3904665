import english from '../../../languages/en/control-plane.json';
import { catalogue } from '../../../words/catalogue.ts';

export const WORDS = catalogue('control-plane', english);
