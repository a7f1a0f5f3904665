/** The parts of Intl that sort and choose words. They know only English. */
import { assumeEnglish, knownOptions } from './locales.ts';

const withoutAccents = (text: string): string => text.normalize('NFD').replace(/[\u0300-\u036f]/g, '');

/** QuickJS compares code points, which puts all capitals first. */
export function collator(locales: unknown, given: Intl.CollatorOptions | undefined, tool: string) {
  assumeEnglish(locales, tool);
  const { numeric, sensitivity = 'variant' } = knownOptions(given, /^(numeric|sensitivity)=/, tool);
  const aligned = (text: string): string => (numeric ? text.replace(/\d+/g, (one) => one.padStart(30, '0')) : text);

  function compare(first: unknown, second: unknown): number {
    const [one, other] = [aligned(String(first)), aligned(String(second))];
    const by = (key: (text: string) => string): number => Number(key(one) > key(other)) - Number(key(one) < key(other));
    const byLetters = by((text) => withoutAccents(text).toLowerCase());
    if (byLetters !== 0) return byLetters;
    const byAccents = /accent|variant/.test(sensitivity) ? by((text) => text.toLowerCase()) : 0;
    return byAccents || (/case|variant/.test(sensitivity) ? 0 - by(withoutAccents) : 0);
  }

  return { compare };
}

export function listFormat(locales: unknown, given: Intl.ListFormatOptions | undefined, tool: string) {
  assumeEnglish(locales, tool);
  const { type } = knownOptions(given, /^(type=(con|dis)junction|style=long)$/, tool);
  const word = type === 'disjunction' ? 'or' : 'and';
  return {
    format(items: Iterable<string>): string {
      const all = [...items];
      return all.length < 3 ? all.join(` ${word} `) : `${all.slice(0, -1).join(', ')}, ${word} ${all.at(-1)}`;
    },
  };
}

export function pluralRules(locales: unknown, given: Intl.PluralRulesOptions | undefined, tool: string) {
  assumeEnglish(locales, tool);
  const { type } = knownOptions(given, /^type=/, tool);
  return {
    select(value: number): string {
      const size = Math.abs(value);
      if (type !== 'ordinal') return size === 1 ? 'one' : 'other';
      return (Math.floor(size / 10) % 10 !== 1 && ['other', 'one', 'two', 'few'][size % 10]) || 'other';
    },
  };
}

/** For the last, the present and the next one of a unit. */
function nearWords(unit: string): (string | undefined)[] {
  if (unit === 'day') return ['yesterday', 'today', 'tomorrow'];
  if (unit === 'second') return [undefined, 'now'];
  return /hour|minute/.test(unit) ? [undefined, `this ${unit}`] : [`last ${unit}`, `this ${unit}`, `next ${unit}`];
}

export function relativeTimeFormat(locales: unknown, given: Intl.RelativeTimeFormatOptions | undefined, tool: string) {
  assumeEnglish(locales, tool);
  const { numeric } = knownOptions(given, /^(numeric=|style=long)/, tool);
  return {
    format(value: number, units: string): string {
      const unit = units.replace(/s$/, '');
      const size = Math.abs(value);
      const span = `${size.toLocaleString()} ${unit}${size === 1 ? '' : 's'}`;
      const near = numeric === 'auto' ? nearWords(unit)[value + 1] : undefined;
      return near ?? (value < 0 || Object.is(value, -0) ? `${span} ago` : `in ${span}`);
    },
  };
}
