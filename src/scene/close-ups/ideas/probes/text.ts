import english from '../../../../languages/en/ideas/probes.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/probes', english);
