import english from '../../../languages/en/hosts.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('hosts', english);
