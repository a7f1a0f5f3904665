// @module-tag slow

import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { ModelProcess, type Result } from './test-apps.ts';
import { rowOf } from './test-locales.ts';

const TABLE = new URL('inside/intl/table.json', import.meta.url);
const LOCALES = Object.keys(JSON.parse(readFileSync(TABLE, 'utf8')));

const run = (code: string): Result =>
  new ModelProcess({ args: ['index.js'], files: { 'index.js': code }, installed: [] }).result;

/** `code` passes each case to `show`, with a label. */
function expectAsInNode(code: string): void {
  const real: string[] = [];
  runInNewContext(code, { show: (...words: unknown[]) => real.push(JSON.stringify(words)) });
  const { stdout, stderr } = run(`const show = (...words) => console.log(JSON.stringify(words)); ${code}`);
  const model = stdout.trimEnd().split('\n');
  expect(stderr).toBe('');
  expect(real.flatMap((line, at) => (line === model[at] ? [] : `${line}, not ${model[at]}`))).toEqual([]);
}

const DATES = `
  const date = new Date(Date.UTC(2026, 2, 4, 9, 6, 7));
  const late = new Date(Date.UTC(2027, 8, 25, 15, 40, 59));
  const two = '2-digit', numeric = 'numeric', timeZone = 'UTC';
  for (const method of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    show(locale, method, [date, late].map((one) => one[method](locale, { timeZone })));
  for (const options of [
    { weekday: 'long', year: numeric, month: 'long', day: numeric },
    { weekday: 'short', month: 'short', day: numeric },
    { year: numeric, month: 'long', day: numeric },
    { year: numeric, month: 'short', day: numeric },
    { year: numeric, month: two, day: two },
    { year: numeric, month: 'long' },
    { year: numeric, month: two, day: two, hour: two, minute: two, second: two },
    { year: numeric, month: 'long', day: numeric, hour: two, minute: two },
    { weekday: 'long' }, { month: 'long' }, { month: 'short' }, { year: numeric },
    { hour: two, minute: two }, { hour: numeric, minute: two }, { hour12: false },
    { dateStyle: 'full' }, { dateStyle: 'long', timeStyle: 'short' }, { dateStyle: 'short', timeStyle: 'medium' },
  ]) show(locale, Object.entries(options).join(' '), [date, late].map((one) => one.toLocaleString(locale, { ...options, timeZone })));
`;

const NUMBERS = `
  for (const options of [
    {}, { minimumFractionDigits: 2, maximumFractionDigits: 2 }, { useGrouping: false }, { style: 'percent' },
    ...['EUR', 'USD', 'JPY', 'CHF', 'BRL'].map((currency) => ({ style: 'currency', currency })),
  ]) show(locale, options, [0.256, -1234.5, 12345678.9].map((one) => one.toLocaleString(locale, options)));
`;

// Other versions of CLDR, which is where ICU has its formats from, differ in details.
describe.runIf(process.versions.cldr === '48.0')("as the real Node's Intl", () => {
  it('has the table of locales', { tags: 'long' }, async () => {
    const rows = Object.fromEntries(LOCALES.map((locale) => [locale, rowOf(locale)]));
    await expect(`${JSON.stringify(rows, null, 2)}\n`).toMatchFileSnapshot('inside/intl/table.json');
  });

  it('formats German dates and numbers', () => expectAsInNode(`const locale = 'de-DE'; ${DATES} ${NUMBERS}`));

  it('formats dates and numbers in all locales', { tags: 'long', timeout: 60_000 }, () => {
    expectAsInNode(
      `for (const locale of ${JSON.stringify([...LOCALES, 'pt', 'zh', 'DE-de'])}) { ${DATES} ${NUMBERS} }`,
    );
  });

  it('knows when the clocks change', () => {
    expectAsInNode(`
      for (const timeZone of ['Europe/Berlin', 'Europe/London', 'America/New_York', 'Asia/Kolkata', 'America/Sao_Paulo'])
        for (const at of ['03-08T07', '03-29T01', '10-25T01', '11-01T06'].map((hour) => Date.parse('2026-' + hour + ':00Z')))
          show(timeZone, [at - 1, at].map(new Intl.DateTimeFormat('de', { timeZone, timeStyle: 'short' }).format));
    `);
  });

  it('sorts and chooses English words', () => {
    expectAsInNode(`
      for (const options of [{}, { numeric: true }, { sensitivity: 'base' }])
        show(['b10', 'b9', 'É', 'A', 'e', 'a'].sort(new Intl.Collator('en', options).compare));
      show([['a', 'b'], ['a', 'b', 'c']].map((list) => new Intl.ListFormat('en').format(list)));
      show([1, 2, 12, 23].map((count) => new Intl.PluralRules('en', { type: 'ordinal' }).select(count)));
      for (const unit of ['day', 'hours', 'week', 'second'])
        show([-2, -1, 0, 1].map((count) => new Intl.RelativeTimeFormat('en', { numeric: 'auto' }).format(count, unit)));
      try { new Date(0).toLocaleString('de_DE'); } catch (error) { show(error.name); }
    `);
  });
});

it('sets the number of listeners at which Node warns', () => {
  const code =
    "const events = require('events'); events.setMaxListeners(3); console.log(new events().getMaxListeners())";
  expect(run(code)).toMatchObject({ stdout: '3\n', stderr: '', exitCode: 0 });
});

it.each([
  ["date.toLocaleDateString('fi-FI')", '1/2/1970', 'the locale fi-FI is not modelled; en-US is used instead'],
  ["date.toLocaleDateString('de-LU')", '2.1.1970', 'the locale de-LU is not modelled; de-DE is used instead'],
  [
    "date.toLocaleTimeString('de', { timeZone: 'Asia/Kabul' })",
    '00:00:00',
    'the time zone Asia/Kabul is not modelled; UTC is used instead',
  ],
  [
    "(1200).toLocaleString('en', { notation: 'compact' })",
    '1,200',
    'the option notation=compact of toLocaleString is not modelled; it has no effect',
  ],
  ["'ä'.localeCompare('b', 'de')", '-1', 'the locale de of localeCompare is not modelled; English is used instead'],
  ['process.cpuUsage().user', '0', 'process.cpuUsage is not modelled; it reports no CPU time'],
])('%s goes on, and has one note', (code, text, note) => {
  expect(run(`const date = new Date(86400000); console.log(${code}); console.log(${code})`)).toMatchObject({
    stdout: `${text}\n${text}\n`,
    stderr: `orrery: ${note}\n`,
    exitCode: 0,
  });
});
