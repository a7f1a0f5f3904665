import english from '../../languages/en/encoders.json';
import { catalogue } from '../../words/catalogue.ts';

export const TEXT = catalogue('encoders', english);
