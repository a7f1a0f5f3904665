import english from '../../../languages/en/bridge.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('bridge', english);
