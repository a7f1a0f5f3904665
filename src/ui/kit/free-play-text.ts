import english from '../../languages/en/free-play.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('free-play', english);
