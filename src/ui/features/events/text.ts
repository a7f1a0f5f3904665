import english from '../../../languages/en/events.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('events', english);
