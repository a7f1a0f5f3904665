import { addFactWords } from './first-words.ts';
import { labelsIn } from './labels.ts';
import { sentencesIn } from './sentences.ts';

export * from './first-words.ts';

addFactWords({ sentencesIn, labelsIn });
