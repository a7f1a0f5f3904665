import english from '../../../../languages/en/outage.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('outage', english);
