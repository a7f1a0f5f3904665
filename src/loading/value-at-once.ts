import { gunzipSync } from 'fflate/browser';
import { fromBase91 } from './base91.ts';
import { GZIPPED } from './data-scripts.ts';
import { withRepeats } from './repeats.ts';

/** The value in the text of a data script, for code that cannot wait for the browser's own decompression. */
export function valueAtOnce<Value>(text: string): Value {
  const short = text.startsWith(GZIPPED) ? new TextDecoder().decode(gunzipSync(fromBase91(text.slice(1)))) : text;
  return JSON.parse(withRepeats(short));
}
