import type { Parts } from '../kernel/parts.ts';
import express5 from '../programs/node/guest/packages.ts?express-5&guest';

/** Express 5, as text for the interpreter of Node.js apps. */
export default { 'express-5': express5 } satisfies Parts['npm-express-5'];
