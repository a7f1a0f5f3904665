import english from '../../languages/en/active-faults.json';
import { catalogue } from '../../words/catalogue.ts';

/** What the first screen may have to say about faults. The words of their forms are loaded with those. */
export const TEXT = catalogue('active-faults', english);
