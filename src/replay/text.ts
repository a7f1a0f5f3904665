import english from '../languages/en/replay.json';
import { catalogue } from '../words/catalogue.ts';

export const TEXT = catalogue('replay', english);
