import type { Parts } from '../kernel/parts.ts';
import koa2 from '../programs/node/guest/packages.ts?koa-2&guest';
import koa3 from '../programs/node/guest/packages.ts?koa-3&guest';
import koaBodyparser from '../programs/node/guest/packages.ts?koa-bodyparser&guest';
import koaRouter from '../programs/node/guest/packages.ts?koa-router&guest';
import koaStatic from '../programs/node/guest/packages.ts?koa-static&guest';

/** Koa and its usual middleware, as text for the interpreter of Node.js apps. */
export default {
  'koa-2': koa2,
  'koa-3': koa3,
  'koa-router': koaRouter,
  'koa-bodyparser': koaBodyparser,
  'koa-static': koaStatic,
} satisfies Parts['npm-koa'];
