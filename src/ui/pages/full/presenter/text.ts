import english from '../../../../languages/en/app/presenter.json';
import { catalogue } from '../../../../words/catalogue.ts';

export const TEXT = catalogue('app/presenter', english);
