/** Node's own formatting of values, from a copy of its lib/internal/util/inspect.js. */
import '../core/process.ts';
import '../web/url.ts';

export { format, formatWithOptions, inspect, stripVTControlCharacters } from 'node-inspect-extracted';
