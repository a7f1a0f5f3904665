import type { Parts } from '../kernel/parts.ts';
import pug from '../programs/node/guest/packages.ts?pug&guest';

/** The template engine Pug, as text for the interpreter of Node.js apps. */
export default { pug } satisfies Parts['npm-pug'];
