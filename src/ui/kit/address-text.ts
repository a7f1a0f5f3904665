import english from '../../languages/en/address.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('address', english);
