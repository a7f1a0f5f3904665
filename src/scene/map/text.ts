import english from '../../languages/en/map.json';
import { catalogue } from '../../words/catalogue.ts';

export { TEXT as SHARED } from '../kit/text.ts';

export const TEXT = catalogue('map', english);
