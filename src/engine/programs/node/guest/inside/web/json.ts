/** Gives the errors of `JSON.parse` V8's words, because they end up in answers and logs. */
import { convert } from '../core/host.ts';

const native = JSON.parse;

JSON.parse = function parse(text, reviver) {
  try {
    return native(text, reviver);
  } catch (error) {
    const message = error instanceof SyntaxError ? convert('jsonProblem', String(text)) : '';
    throw message === '' ? error : new SyntaxError(message);
  }
};
