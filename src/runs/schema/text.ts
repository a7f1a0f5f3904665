import english from '../../languages/en/lessons.json' with { type: 'json' };
import { catalogue } from '../../words/catalogue.ts';
import { anyOf, listed } from '../../words/lists.ts';

const MESSAGES = catalogue('lessons', english);

const typeName = (type: string): string => (MESSAGES.types as Readonly<Record<string, string>>)[type] ?? type;

export const TEXT = {
  ...MESSAGES,
  tooLong: (bytes: number) => MESSAGES.tooLong(bytes / 1e6),
  type: (name: string, wanted: readonly string[], given: string) =>
    MESSAGES.type(
      name,
      anyOf(wanted.map(typeName)),
      typeName(given),
      wanted.includes('string') && given !== 'null' && given !== 'array',
    ),
  unknown: (field: string, name: string, known: readonly string[]) => MESSAGES.unknown(field, name, listed(known)),
  oneOf: (name: string, fields: readonly string[]) => MESSAGES.oneOf(name, listed(fields)),
  value: (given: unknown, name: string, known: readonly unknown[]) =>
    MESSAGES.value(String(given).slice(0, 60), name, listed(known)),
  between: (name: string, type: string, least: number, most: number) =>
    MESSAGES.between(name, typeName(type), least, most),
  entries: (name: string, least: number, most: number) =>
    least === most ? MESSAGES.exactEntries(name, least) : MESSAGES.entries(name, least, most),
};
