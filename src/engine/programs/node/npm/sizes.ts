/** How much room the packages that Orrery has take up with their dependencies. sizes.test.ts measures them. */
import { PACKAGES } from '../guest/packages.ts';
import type { Names } from './project.ts';

/** Packages have dependencies in common, which npm installs once. A share is all that the same packages need. */
type Share = readonly [kibibytes: number, neededBy: string];

export const SHARES: readonly Share[] = [
  [226, '@koa/router@15'],
  [42, '@koa/router@15 axios@1 body-parser@2 debug@4 express@5 koa@2 koa-static@5'],
  [31, '@koa/router@15 body-parser@1 body-parser@2 express@4 express@5 http-errors@2 koa@3 koa-bodyparser@4'],
  [8, '@koa/router@15 koa@2 koa@3'],
  [58, '@koa/router@15 express@5'],
  [7, '@koa/router@15 axios@1 body-parser@2 debug@4 express@4 express@5 koa@2 koa-static@5 serve-favicon@2'],
  [
    26,
    '@koa/router@15 body-parser@1 body-parser@2 express@4 express@5 http-errors@2 koa@2 koa@3 koa-bodyparser@4 morgan@1',
  ],
  [
    4,
    '@koa/router@15 body-parser@1 body-parser@2 express@4 express@5 express-handlebars@5 http-errors@2 koa@2 koa@3 koa-bodyparser@4 koa-static@5',
  ],
  [
    9,
    '@koa/router@15 body-parser@1 body-parser@2 express@4 express@5 http-errors@2 koa@2 koa@3 koa-bodyparser@4 koa-static@5',
  ],
  [2691, 'axios@1'],
  [238, 'axios@1 body-parser@1 body-parser@2 express@4 express@5 koa@2 koa-bodyparser@4 pug@3'],
  [219, 'axios@1 body-parser@1 express@4 koa@2 koa@3 koa-bodyparser@4'],
  [17, 'axios@1 koa@2 pug@3'],
  [620, 'body-parser@1 express@4'],
  [208, 'body-parser@1 body-parser@2 express@4 express@5 koa-bodyparser@4'],
  [19, 'body-parser@1 express@4 koa@2 koa@3'],
  [56, 'body-parser@1 debug@2 express@4 morgan@1'],
  [347, 'body-parser@1 express@4 koa-bodyparser@4'],
  [18, 'body-parser@1 body-parser@2 express@4 express@5 koa@2 koa@3 morgan@1'],
  [29, 'body-parser@1 express@4 koa@2 koa-bodyparser@4'],
  [17, 'body-parser@1 body-parser@2 express@4 express@5 koa@2 koa-bodyparser@4 pug@3'],
  [397, 'body-parser@2 express@5'],
  [295, 'body-parser@2 express@5 koa@3'],
  [568, 'body-parser@2 express@5 koa-bodyparser@4'],
  [13, 'cookie-parser@1'],
  [23, 'cookie-parser@1 express@4 express@5'],
  [4, 'cookie-parser@1 express@4'],
  [19, 'cors@2'],
  [5, 'cors@2 pug@3'],
  [9, 'cors@2 express@4 express@5 koa@2 koa@3'],
  [75, 'dotenv@16'],
  [101, 'dotenv@17'],
  [1194, 'ejs@3'],
  [7, 'ejs@3 express-handlebars@5'],
  [387, 'express@4'],
  [44, 'express@4 koa@2 koa@3'],
  [19, 'express@4 koa@2'],
  [8, 'express@4 express@5 koa@3'],
  [4, 'express@4 express@5 koa@2 koa@3'],
  [11, 'express@4 express@5 serve-favicon@2'],
  [10, 'express@4 koa@2 koa@3 serve-favicon@2'],
  [10, 'express@4 express@5 koa@2 koa@3 serve-favicon@2'],
  [63, 'express@4 express@5'],
  [31, 'express@4 koa@2 serve-favicon@2'],
  [335, 'express@5'],
  [7, 'express@5 express-handlebars@5'],
  [232, 'express-handlebars@5'],
  [32, 'express-handlebars@5 express-handlebars@8'],
  [4054, 'express-handlebars@5 express-handlebars@8 handlebars@4 hbs@4'],
  [4, 'express-handlebars@5 koa-static@5'],
  [5956, 'express-handlebars@8'],
  [70, 'hbs@4'],
  [102, 'helmet@8'],
  [154, 'koa@2'],
  [60, 'koa@2 koa@3'],
  [58, 'koa@2 koa@3 koa-static@5'],
  [35, 'koa@2 pug@3'],
  [89, 'koa@3'],
  [42, 'koa-bodyparser@4'],
  [103, 'koa-static@5'],
  [75, 'morgan@1'],
  [6781, 'pug@3'],
  [15, 'serve-favicon@2'],
  [131, 'uuid@11'],
];

/** Such as `express@4`. */
export const majorOf = (name: string, version: string): string => `${name}@${Number.parseInt(version, 10)}`;

/** The shares that these packages need, each under a name that a file can have. */
export function sharesOf(versions: Names): { name: string; kibibytes: number }[] {
  const installed = PACKAGES.filter(({ name, version }) => versions[name] === version).map(({ name, version }) =>
    majorOf(name, version),
  );
  return SHARES.flatMap(([kibibytes, neededBy], index) =>
    neededBy.split(' ').some((one) => installed.includes(one)) ? { name: String(index), kibibytes } : [],
  );
}
