import type { Parts } from '../kernel/parts.ts';
import axios from '../programs/node/guest/packages.ts?axios&guest';
import cookieParser from '../programs/node/guest/packages.ts?cookie-parser&guest';
import cors from '../programs/node/guest/packages.ts?cors&guest';
import dotenv16 from '../programs/node/guest/packages.ts?dotenv-16&guest';
import dotenv17 from '../programs/node/guest/packages.ts?dotenv-17&guest';
import ejs from '../programs/node/guest/packages.ts?ejs&guest';
import helmet from '../programs/node/guest/packages.ts?helmet&guest';
import morgan from '../programs/node/guest/packages.ts?morgan&guest';
import serveFavicon from '../programs/node/guest/packages.ts?serve-favicon&guest';
import uuid from '../programs/node/guest/packages.ts?uuid&guest';

/** The smaller packages from npm, as text for the interpreter of Node.js apps. */
export default {
  axios,
  'cookie-parser': cookieParser,
  cors,
  'dotenv-16': dotenv16,
  'dotenv-17': dotenv17,
  ejs,
  helmet,
  morgan,
  'serve-favicon': serveFavicon,
  uuid,
} satisfies Parts['npm-utilities'];
