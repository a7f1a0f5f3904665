import english from '../../languages/en/notice.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('notice', english);
