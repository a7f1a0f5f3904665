import type { Parts } from '../kernel/parts.ts';
import expressHandlebars5 from '../programs/node/guest/packages.ts?express-handlebars-5&guest';
import expressHandlebars8 from '../programs/node/guest/packages.ts?express-handlebars-8&guest';
import handlebars from '../programs/node/guest/packages.ts?handlebars&guest';
import hbs from '../programs/node/guest/packages.ts?hbs&guest';

/** Handlebars and its view engines for Express, as text for the interpreter of Node.js apps. */
export default {
  'express-handlebars-5': expressHandlebars5,
  'express-handlebars-8': expressHandlebars8,
  handlebars,
  hbs,
} satisfies Parts['npm-handlebars'];
