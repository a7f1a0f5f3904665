import english from '../../../../languages/en/kinds/storage.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('kinds/storage', english);
