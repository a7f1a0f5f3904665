import english from '../../../languages/en/figure-player.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('figure-player', english);
