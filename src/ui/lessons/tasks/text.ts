import english from '../../../languages/en/tasks.json';
import { catalogue } from '../../../words/catalogue.ts';

export const TEXT = catalogue('tasks', english);
