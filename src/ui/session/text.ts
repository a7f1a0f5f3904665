import english from '../../languages/en/session.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('session', english);
