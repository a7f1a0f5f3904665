/** QuickJS has no Intl. What this one lacks changes only how a text looks, so the app goes on, and its log has a note. */
import { withLacking } from '../core/output.ts';
import { dateFormat, joined } from './dates.ts';
import { numberFormat } from './numbers.ts';
import { collator, listFormat, pluralRules, relativeTimeFormat } from './words.ts';

function define<Self>(prototype: object, name: string, method: (self: Self, ...args: never[]) => unknown): void {
  Object.defineProperty(prototype, name, {
    value(this: Self, ...args: never[]) {
      return method(this, ...args);
    },
    writable: true,
    configurable: true,
  });
}

const SHOWN = {
  toLocaleString: 'both',
  toLocaleDateString: 'date',
  toLocaleTimeString: 'time',
} as const;

for (const [name, shown] of Object.entries(SHOWN))
  define(Date.prototype, name, (date: Date, locales, options) =>
    Number.isNaN(date.getTime()) ? 'Invalid Date' : joined(dateFormat(locales, options, shown, name).partsOf(date)),
  );

for (const { prototype } of [Number, BigInt])
  define(prototype, 'toLocaleString', (self: number | bigint, locales, options) =>
    numberFormat(locales, options, 'toLocaleString').format(self.valueOf()),
  );

define(String.prototype, 'localeCompare', (self: string, other, locales, options) =>
  collator(locales, options, 'localeCompare').compare(self, other),
);

// V8 names the zone, and QuickJS does not.
for (const name of ['toString', 'toTimeString'] as const) {
  const native = Date.prototype[name];
  define(Date.prototype, name, (date: Date) =>
    native.call(date).replace(/GMT\+0000$/, '$& (Coordinated Universal Time)'),
  );
}

function dateTimeFormat(locales: unknown, options: Intl.DateTimeFormatOptions | undefined, tool: string): object {
  const { partsOf, resolved } = dateFormat(locales, options, 'any', tool);
  const formatToParts = (date: Date | number = Date.now()) => partsOf(new Date(date));
  return {
    formatToParts,
    format: (date?: Date | number) => joined(formatToParts(date)),
    resolvedOptions: () => ({ ...resolved }),
  };
}

const MAKERS = {
  Collator: collator,
  DateTimeFormat: dateTimeFormat,
  ListFormat: listFormat,
  NumberFormat: numberFormat,
  PluralRules: pluralRules,
  RelativeTimeFormat: relativeTimeFormat,
};

const classes = Object.entries(MAKERS).map(([name, make]) => {
  // It may be called with and without `new`, which neither a class nor an arrow function allows.
  function create(locales?: unknown, options?: never): object {
    return make(locales, options, `Intl.${name}`);
  }
  return [name, create];
});

export const intl = withLacking(Object.fromEntries(classes), 'Intl.', 'DisplayNames Locale Segmenter');
