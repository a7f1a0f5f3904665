// @module-tag slow

/** What the real Node.js cannot judge: Orrery's limits, and what the machine needs of the layer. */
import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PACKAGES, packageFor } from './index.ts';
import { folderOf, ModelProcess, manifestOf, type Result } from './test-apps.ts';

const started = (code: string, installed: string[] = [], files = {}): ModelProcess =>
  new ModelProcess({ args: ['index.js'], files: { 'index.js': code, ...files }, installed });

const run = (code: string, files = {}): Result => started(code, [], files).result;

const get = (headers = {}) => ({ method: 'GET', path: '/', headers: { host: 'web', ...headers }, body: '' });

describe('what Orrery lacks', () => {
  it.each([
    ["require('child_process').execSync('ls')", 'child_process.execSync'],
    ["require('fs').watch('.')", 'fs.watch'],
    ["require('net').connect(6379, 'cache')", 'net.connect'],
    ['new FormData()', 'FormData'],
    ['new Intl.Segmenter()', 'Intl.Segmenter'],
    ["require('redis')", 'the package redis'],
  ])('ends the process at a limit, which the app cannot catch: %s', (code, name) => {
    const files = { 'node_modules/redis/package.json': '{ "version": "4.0.0" }' };
    const result = run(`console.log('before'); try { ${code} } catch {} console.log('after')`, files);
    expect(result).toMatchObject({ stdout: 'before\n', stderr: '', exitCode: 1 });
    expect(result.limit).toContain(`does not have ${name}. This is a limit of Orrery, and not a mistake`);
  });

  it('may be loaded as long as it is not used', () => {
    const result = run("const { gzip } = require('zlib'); import('node:tls').then(() => console.log(typeof gzip))");
    expect(result).toMatchObject({ stdout: 'function\n', exitCode: 0, limit: undefined });
  });
});

it('shows the line that has thrown', () => {
  expect(run("\uFEFFfunction main() {\r\n  throw new Error('no');\r\n}\r\nmain();\r\n").stderr).toMatch(
    /^\/app\/index\.js:2\n {2}throw new Error\('no'\);\n {2}\^\n\nError: no\n {4}at main \(\/app\/index\.js:2:\d+\)\n {4}at \/app\/index\.js:4:/,
  );
});

describe('a stateless app', () => {
  const HTTP = "require('http').createServer((req, res) => res.end(req.headers.host)).listen(3000)";
  const EXPRESS = "require('express')().get('/', (req, res) => res.send(req.headers.host)).listen(3000)";
  const KOA = "new (require('koa'))().use((ctx) => { ctx.body = ctx.host; }).listen(3000)";

  function expectReuse(code: string, installed: string[]): void {
    const app = started(code, installed);
    for (let i = 0; i < 8; i++) expect(app.request(get({ 'x-request-id': `id-${i}` }))?.body).toBe('web');
    expect(app.steps).toBe(0);
    expect(app.request(get({ 'x-request-id': 'id-0', host: 'other' }))?.body).toBe('other');
  }

  it('has its answer reused, unless a header that it reads has changed', () => expectReuse(HTTP, []));

  it.each([
    ['express-4', EXPRESS],
    ['express', EXPRESS],
    ['koa', KOA],
  ])('also with %s', { tags: 'long' }, (folder, code) => expectReuse(code, [folder]));
});

describe('the table of packages', () => {
  it('has the versions that are bundled', () => {
    const folders: Record<string, string> = {
      'express-5': 'express',
      'koa-3': 'koa',
      'koa-router': '@koa/router',
      'dotenv-16': 'dotenv',
      'express-handlebars-8': 'express-handlebars',
    };
    for (const { name, version, id } of PACKAGES) {
      const folder = folders[id] ?? id;
      const nested = `${folder}/node_modules/${name}`;
      const found = manifestOf(folder).name === name ? folder : existsSync(folderOf(nested)) ? nested : name;
      expect(manifestOf(found)).toMatchObject({ name, version });
    }
  });

  it('gives the same major version, or the nearest one', () => {
    const ids = ['3.21.0', '4.17.1', '5.0.0', '6.0.0', ''].map((version) => packageFor('express', version)?.id);
    expect(ids).toEqual(['express-4', 'express-4', 'express-5', 'express-5', 'express-5']);
    expect(packageFor('redis', '4.0.0')).toBeUndefined();
  });
});
