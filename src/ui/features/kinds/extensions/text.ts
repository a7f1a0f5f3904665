import english from '../../../../languages/en/kinds/extensions.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('kinds/extensions', english);
