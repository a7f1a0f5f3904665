/** The packages from npm that an app can use. package.json pins them, and scripts/run/node-guest.mjs bundles them. */

export interface NpmPackage {
  readonly name: string;
  readonly version: string;
  /** The script that holds it. */
  readonly id: string;
  /** Those of its dependencies that an app can require too, because npm puts them beside it. */
  readonly brings?: readonly string[];
}

const WITH_EXPRESS = ['body-parser', 'cookie', 'debug', 'http-errors', 'qs', 'serve-static'];

/** The versions of one package are listed from the oldest to the newest. */
export const PACKAGES: readonly NpmPackage[] = [
  { name: '@koa/router', version: '15.7.2', id: 'koa-router' },
  { name: 'axios', version: '1.23.0', id: 'axios' },
  { name: 'body-parser', version: '1.20.9', id: 'express-4' },
  { name: 'body-parser', version: '2.4.0', id: 'express-5' },
  { name: 'cookie-parser', version: '1.4.7', id: 'cookie-parser' },
  { name: 'cors', version: '2.8.6', id: 'cors' },
  { name: 'debug', version: '2.6.9', id: 'express-4' },
  { name: 'debug', version: '4.4.3', id: 'express-5' },
  { name: 'dotenv', version: '16.6.1', id: 'dotenv-16' },
  { name: 'dotenv', version: '17.4.2', id: 'dotenv-17' },
  { name: 'ejs', version: '3.1.10', id: 'ejs' },
  { name: 'express', version: '4.22.3', id: 'express-4', brings: WITH_EXPRESS },
  { name: 'express', version: '5.3.0', id: 'express-5', brings: WITH_EXPRESS },
  { name: 'express-handlebars', version: '5.3.5', id: 'express-handlebars-5', brings: ['handlebars'] },
  { name: 'express-handlebars', version: '8.0.1', id: 'express-handlebars-8', brings: ['handlebars'] },
  { name: 'handlebars', version: '4.7.10', id: 'handlebars' },
  { name: 'hbs', version: '4.4.0', id: 'hbs', brings: ['handlebars'] },
  { name: 'helmet', version: '8.3.1', id: 'helmet' },
  { name: 'http-errors', version: '2.0.1', id: 'express-4' },
  { name: 'koa', version: '2.16.4', id: 'koa-2' },
  { name: 'koa', version: '3.3.1', id: 'koa-3' },
  { name: 'koa-bodyparser', version: '4.4.1', id: 'koa-bodyparser' },
  { name: 'koa-static', version: '5.0.0', id: 'koa-static' },
  { name: 'morgan', version: '1.12.1', id: 'morgan' },
  { name: 'pug', version: '3.0.4', id: 'pug' },
  { name: 'serve-favicon', version: '2.5.1', id: 'serve-favicon' },
  { name: 'uuid', version: '11.1.1', id: 'uuid' },
];

/** What runs for an installed version: the same major version, or else the next higher one, or else the newest. */
export function packageFor(name: string, version: string): NpmPackage | undefined {
  const majorOf = (text: string): number => Number(/\d+/.exec(text)?.[0]);
  const versions = PACKAGES.filter((one) => one.name === name);
  return versions.find((one) => majorOf(one.version) >= majorOf(version)) ?? versions.at(-1);
}
