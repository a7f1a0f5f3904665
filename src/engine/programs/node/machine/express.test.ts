// @module-tag slow

import { expect, test } from 'vitest';
import { CONVERSIONS, LAYER, packageSource } from '../guest/index.ts';
import { type Advanced, Machine } from './machine.ts';
import { newSystem, request, start } from './test-machine.ts';

const APP = `
const app = require('express')();
const seen = [];
app.get('/', (req, res) => res.send('hello'));
app.get('/add/:name', async (req, res) => res.json(seen.push({ ...req.params, at: Date.now(), dice: Math.random() })));
app.get('/all', (req, res) => res.json(seen));
app.listen(3000);`;

const FILES = { '/app/app.js': APP, '/app/node_modules/express/package.json': '{ "version": "4.21.0" }' };

const newMachine = (): Machine => new Machine({ layer: LAYER, conversions: CONVERSIONS, packageSource });
const first = newMachine();

test('only the first pod pays for loading Pug, which Express does at its first page', { tags: 'long' }, () => {
  const system = newSystem({
    ...FILES,
    '/app/app.js': "require('express')().get('/', (req, res) => res.render('page.pug', { who: 'you' })).listen(3000)",
    '/app/views/page.pug': 'p Hello #{who}',
    '/app/node_modules/pug/package.json': '{ "version": "3.0.0" }',
  });
  const { memory } = first.advance(undefined, start('app.js'), system);
  const { output, steps } = first.advance(memory, request('/'), system);
  expect(output.answered[0]?.response?.body).toBe('<p>Hello you</p>');
  expect(steps).toBeLessThan(30_000_000);
});

test('a view engine knows the helpers of the Handlebars that it has brought along', { tags: 'long' }, () => {
  const system = newSystem({
    '/app/app.js': `
      require('handlebars').registerHelper('who', () => 'you');
      require('express-handlebars').create().render('page.hbs').then(console.log);`,
    '/app/page.hbs': 'Hello {{who}}',
    '/app/node_modules/express-handlebars/package.json': '{ "version": "7.1.0" }',
  });
  const { output } = first.advance(undefined, start('app.js'), system);
  expect(output.printed).toEqual([{ text: 'Hello you\n', isError: false }]);
});

test('three pods of Express continue alike in another interpreter, from pages and a tail', { timeout: 300_000 }, () => {
  const system = newSystem(FILES);
  const take = (machine: Machine, pods: readonly Advanced[], from: number, to: number): readonly Advanced[] => {
    let all = pods;
    for (let turn = from; turn < to; turn++) {
      system.time = turn;
      const path = turn === to - 1 ? '/all' : turn % 8 === 0 ? '/' : `/add/${turn}`;
      all = all.map(({ memory }) => machine.advance(memory, request(path), system));
    }
    return all;
  };
  const started = ['a', 'b', 'c'].map((name) => first.advance(undefined, start('app.js', name), system));
  expect(Math.max(...started.map(({ steps }) => steps))).toBeLessThan(2_000_000);

  const midway = take(first, started, 0, 110);
  expect(midway[0]?.memory.origin.pages).toBeDefined();
  const direct = take(first, midway, 110, 210);
  expect(direct[2]?.output.answered[0]?.response?.body).toContain('"name":"207"');
  expect(take(newMachine(), JSON.parse(JSON.stringify(midway)), 110, 210)).toEqual(direct);
});
