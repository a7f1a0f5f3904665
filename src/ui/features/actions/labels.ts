import english from '../../../languages/en/commands.json';
import { catalogue } from '../../../words/catalogue.ts';

export const LABELS = catalogue('commands', english);
