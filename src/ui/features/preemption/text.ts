import english from '../../../languages/en/inspector/preemption.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('inspector/preemption', english);
