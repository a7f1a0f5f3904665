/** The JavaScript that makes the interpreter behave as Node.js, and what it needs from outside. */
import { part } from '../../../kernel/parts.ts';
import layer from './inside/main.ts?layer&guest';

export { CONVERSIONS } from './conversions.ts';
export { PACKAGES, packageFor } from './packages.ts';

type Scripts = Readonly<Record<string, string>>;

declare module '../../../kernel/parts.ts' {
  interface Parts {
    'npm-express-4': Scripts;
    'npm-express-5': Scripts;
    'npm-handlebars': Scripts;
    'npm-koa': Scripts;
    'npm-pug': Scripts;
    'npm-utilities': Scripts;
  }
}

/** It takes the global `__host`, and defines the global `__node`: see inside/main.ts. */
export const LAYER: string = layer;

/** The script of a package, by its `id` in `PACKAGES`. It is empty for any other id. */
export function packageSource(id: string): string {
  const scripts = scriptsWith(id);
  return Object.hasOwn(scripts, id) ? (scripts[id] as string) : '';
}

function scriptsWith(id: string): Scripts {
  if (id === 'express-4') return part('npm-express-4');
  if (id === 'express-5') return part('npm-express-5');
  if (id === 'pug') return part('npm-pug');
  if (id === 'hbs' || id.includes('handlebars')) return part('npm-handlebars');
  return id.startsWith('koa-') ? part('npm-koa') : part('npm-utilities');
}
