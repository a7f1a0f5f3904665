import { Duration } from '@marcbachmann/cel-js/evaluator';
import { isFields } from '../../../../model/api/unvalidated.ts';
import { base64Bytes } from '../../base64.ts';
import { durationMs } from '../../go-duration.ts';
import { fieldOf, itemsOf, LIST_KEYS, LIST_TYPE, propertyOf, type Schema } from '../custom/schema.ts';
import { celNames } from './types.ts';
import { find, Timestamp, UNORDERED } from './values.ts';

/**
 * CEL tells integers from other numbers and times from other strings, and knows fields by names that are identifiers.
 * Source: staging/src/k8s.io/apiserver/pkg/cel/common/values.go
 */
export function celValue(value: unknown, schema: Schema = {}): unknown {
  if (Number.isInteger(value) && schema.type !== 'number') return BigInt(value as number);
  if (typeof value === 'string') return fromText(value, schema.format);
  if (Array.isArray(value)) return fromList(value, schema);
  if (!isFields(value)) return value;
  const fields = Object.entries(value).flatMap(([name, field]) => {
    const inner = celValue(field, propertyOf(schema, name));
    if (!fieldOf(schema.properties, name)) return [[name, inner]];
    // A field that is null counts as absent.
    return field === null ? [] : celNames(name).map((alias) => [alias, inner]);
  });
  return Object.fromEntries(fields);
}

function fromText(text: string, format: string | undefined): unknown {
  if (format === 'byte') return Uint8Array.from(base64Bytes(text));
  if (format === 'date' || format === 'date-time') return new Timestamp(text);
  const ms = format === 'duration' ? durationMs(text) : undefined;
  return ms === undefined ? text : Duration.fromMilliseconds(ms);
}

function fromList(items: readonly unknown[], schema: Schema): unknown[] {
  const list = items.map((item) => celValue(item, itemsOf(schema)));
  const keys = (schema[LIST_KEYS] ?? []).map((key) => celNames(key)[0]);
  if (schema[LIST_TYPE] === 'set') UNORDERED.set(list, (item) => item);
  if (schema[LIST_TYPE] === 'map') UNORDERED.set(list, (item) => keys.map((key) => find(item, key)));
  return list;
}
