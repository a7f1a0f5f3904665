export { TEXT } from './stop/text.ts';
