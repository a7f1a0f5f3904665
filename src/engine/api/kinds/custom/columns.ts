import type { CustomResourceColumnDefinition } from '../../../../model/api/generated/types.ts';
import { goJson } from '../../go-json.ts';
import { findAll, JsonPathError, parseJsonPath } from '../../jsonpath.ts';
import { timeOf } from '../../time.ts';
import { age } from '../age.ts';
import type { Cell, Columns } from '../columns.ts';

const AGE = [{ name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' }];

/** The name, then the columns that a definition asks for. Source: apiextensions-apiserver/pkg/registry/customresource/tableconvertor */
export function customColumns(more: readonly CustomResourceColumnDefinition[] = AGE): Columns {
  return {
    names: 'Name',
    more: more.map(
      ({
        name,
        type,
        format = '',
        priority = 0,
        jsonPath,
        description = `Custom resource definition column (in JSONPath format): ${jsonPath}`,
      }) => ({ name, type, format, description, priority }),
    ),
    cells: (object, now) => [
      object.metadata.name,
      ...more.map(({ type, jsonPath }) => cellOf(type, firstAt(jsonPath, object), now)),
    ],
  };
}

function firstAt(path: string, object: object): unknown {
  try {
    return findAll(parseJsonPath(`{${path}}`), object)[0]?.[0];
  } catch (error) {
    if (error instanceof JsonPathError) return undefined;
    throw error;
  }
}

/** What is missing, or of another type, leaves its cell empty. */
function cellOf(type: string, value: unknown, now: number): Cell {
  if (value === undefined || value === null) return null;
  if (type === 'string') return typeof value === 'object' ? goJson(value) : String(value);
  if (type === 'date' && typeof value === 'string') return timeOf(value) === undefined ? '<invalid>' : age(value, now);
  if (type === 'integer' && typeof value === 'number') return Math.trunc(value);
  return typeof value === type ? (value as Cell) : null;
}
