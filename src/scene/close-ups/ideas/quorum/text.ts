import english from '../../../../languages/en/ideas/quorum.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('ideas/quorum', english);
