/** Which values a chart asks for when it refuses to render, and what can stand in for them. */

import { type Fields, valueAt } from '../../model/api/unvalidated.ts';
import { labelOf } from './build.ts';
import { entriesOf } from './chart-options.ts';

/** The chart's own words, from `required`, `fail` or its schema. */
export const complaintIn = (error: string): string | undefined =>
  /execution error at \([^)]*\): (.*)|^(values don't meet.*)/s.exec(error)?.slice(1).find(Boolean)?.trim();

/** As for `--set`, the likeliest first: for values that have no default, the README's example or a placeholder, and switches that the chart names. */
export function settingsAskedFor(
  error: string,
  files: ReadonlyMap<string, string>,
  defaults: Fields,
  readme = '',
): string[] {
  const documented = [...readme.matchAll(/--set[ =]["']?([\w.]+=\w[\w.:/@-]*)["'`\s]/g)].map(([, one = '']) => one);
  const inReadme = (path: string): string | undefined => documented.find((one) => one.startsWith(`${path}=`));
  const settingOf = (path: string): string => inReadme(path) ?? `${path}=${placeholderFor(path)}`;
  const mayBeSet = (path: string): boolean => isFreeText(path) || inReadme(path) !== undefined;
  const isEmpty = (path: string): boolean =>
    (valueAt(defaults, ...path.split('.')) ?? '') === '' && !/\.enabled?$/.test(path);
  const complaint = complaintIn(error);
  if (complaint === undefined) {
    // A template that takes a value for granted stumbles over nil.
    const [, name = '', number] =
      /.*(templates\/\S+):(\d+):\d+.*(nil pointer deref|got nil|untyped nil|invalid value)/s.exec(error) ?? [];
    const line = [...files].find(([path]) => name && path.endsWith(name))?.[1].split('\n')[Number(number) - 1] ?? '';
    const isList = /\b(first|last|join)\b/.test(line);
    return valuesIn(line)
      .filter(isEmpty)
      .map((path) => (isList ? `${path}={placeholder}` : settingOf(path)));
  }
  const ofSchema = [...complaint.matchAll(/at '([^']*)': (missing propert.*|minLength|got null|'' )/g)].flatMap(
    ([, at = '', what = '']) =>
      (what.startsWith('missing') ? (what.match(/(?<=')[\w-]+(?=')/g) ?? []) : ['']).map((key) =>
        [...at.split('/'), key].filter(Boolean).join('.'),
      ),
  );
  if (ofSchema.length > 0) return ofSchema.map(settingOf);
  // A `required` has its value on the same line, and a `fail` in the conditions above it.
  const start = complaint.replace(/^[^a-z]*/i, '').slice(0, 40);
  const nearby = [...files.values()]
    .filter((file) => file.includes(start))
    .flatMap((file) => {
      const lines = file.split('\n');
      return lines.flatMap((line, i) => {
        if (!line.includes(start)) return [];
        if (/\brequired\s+["`]/.test(line)) return valuesIn(line);
        return lines
          .slice(Math.max(0, i - 3), i + 1)
          .reverse()
          .flatMap(valuesIn)
          .filter(mayBeSet);
      });
    });
  const mentioned = (complaint.match(/\w+(\.\w+)+/g) ?? [])
    .map((path) => path.replace(/^Values\./, ''))
    .filter((path) => mayBeSet(path) && Object.hasOwn(defaults, path.split('.')[0] as string));
  const isSecondChoice = (path: string): number => Number(/existing|secret(Name|Ref|KeyRef)/i.test(path));
  const empty = [...new Set([...nearby, ...mentioned])]
    .filter(isEmpty)
    .sort((a, b) => isSecondChoice(a) - isSecondChoice(b));
  // A value at the top has no dot in its name, so only its empty default tells it from any other word.
  const atTop = (complaint.match(/\w+/g) ?? []).filter(mayBeSet).flatMap((word) => {
    const value = defaults[word];
    if (Array.isArray(value) && value.length === 0) return `${word}={${placeholderFor(word.replace(/s$/, ''))}}`;
    return value === '' ? settingOf(word) : [];
  });
  // Inside a `with`, a template knows only the end of a value's path.
  const words: readonly string[] = complaint.match(/\w+/g) ?? [];
  const byEnd = entriesOf(defaults).flatMap(([path, value]) =>
    (value ?? '') === '' && mayBeSet(path) && words.some((word) => /[a-z][A-Z]/.test(word) && path.endsWith(`.${word}`))
      ? settingOf(path)
      : [],
  );
  return [
    ...empty.map(settingOf),
    ...atTop,
    ...(complaint.match(/\b\w+(\.\w+)*=(true|false)\b/g) ?? []),
    ...(byEnd.length === 1 ? byEnd : []),
  ];
}

/** A placeholder cannot choose among a chart's options. */
const isFreeText = (path: string): boolean => !/(type|mode|provider|store|driver|backend|kind|engine)$/i.test(path);

const valuesIn = (line: string): string[] => line.replace(/"[^"]*"/g, '').match(/(?<=\.Values\.)[\w.]+/g) ?? [];

/** By the end of the value's name. Charts often check the length of a key. */
const PLACEHOLDERS: readonly (readonly [name: RegExp, value: string])[] = [
  [/(postgres|database|\bdb)[\w.]*ur[li]$/i, 'postgres://db.example.com/app'],
  [/redis[\w.]*ur[li]$/i, 'redis://redis.example.com'],
  [/(sql|database|\bdb)[\w.]*(endpoint|host(name)?)$/i, 'db.example.com'],
  [/s3[\w.]*(ur[li]|endpoint)$/i, 'https://s3.example.com'],
  [/(ur[li]|endpoint)$/i, 'https://example.com'],
  [/(host(name)?|domain|fqdn|serverName)$/i, 'example.com'],
  [/(mail|administrator)$/i, 'admin@example.com'],
  [/port$/i, '8080'],
  [/(encryption|secret|master)_?key$/i, 'placeholder-with-32-characters--'],
];

function placeholderFor(path: string): string {
  // Ingresses that shared one host would take each other's requests.
  const [, part = 'global'] = /(\w+)\.ingress\.host(?:name)?$/i.exec(path) ?? [];
  if (part !== 'global') return `${labelOf(part.replace(/(?<=[a-z])(?=[A-Z])/g, '-'))}.example.com`;
  return PLACEHOLDERS.find(([name]) => name.test(path))?.[1] ?? 'placeholder';
}
