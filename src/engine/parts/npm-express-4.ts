import type { Parts } from '../kernel/parts.ts';
import express4 from '../programs/node/guest/packages.ts?express-4&guest';

/** Express 4, as text for the interpreter of Node.js apps. */
export default { 'express-4': express4 } satisfies Parts['npm-express-4'];
