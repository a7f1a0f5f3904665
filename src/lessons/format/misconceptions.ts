import english from '../../languages/en/lessons/misconceptions.json' with { type: 'json' };
import { catalogue } from '../../words/catalogue.ts';

/** Fifty things that people believe about Kubernetes and that are not so, by the names that wrong answers give them. */
export const MISCONCEPTIONS: Readonly<Record<string, string>> = catalogue('lessons/misconceptions', english);
