import english from '../../../languages/en/coach.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('coach', english);
