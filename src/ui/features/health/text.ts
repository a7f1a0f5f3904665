import english from '../../../languages/en/health.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('health', english);
