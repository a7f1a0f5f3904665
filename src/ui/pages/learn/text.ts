export { TEXT } from './step/text.ts';
