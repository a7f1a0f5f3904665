import type { ConfigMap } from '../../../model/api/generated/types.ts';
import { checkConfigMapKey } from '../../../model/api/names.ts';
import { base64Length, utf8Length } from '../base64.ts';
import { complain, type Errors, invalid, tooLong } from '../validation/field.ts';
import { countOf, created } from './columns.ts';
import { MAX_DATA_BYTES, validateFrozen } from './data.ts';
import { kind } from './kind.ts';

export const configMap = kind<ConfigMap>('v1', 'ConfigMap', {
  shortNames: ['cm'],
  checks: {
    create: validate,
    update(errors, map, old) {
      validateFrozen(errors, map, old, ['data', 'binaryData']);
      if (map.data !== old.data || map.binaryData !== old.binaryData) validate(errors, map);
    },
  },
  columns: {
    names: 'Name,Data,Age',
    cells: (map, now) => [map.metadata.name, countOf(map.data) + countOf(map.binaryData), created(map, now)],
  },
});

/** Source: pkg/apis/core/validation/validation.go (ValidateConfigMap) */
function validate(errors: Errors, map: ConfigMap): void {
  let size = 0;
  for (const key in map.data) {
    complain(errors, `data[${key}]`, key, checkConfigMapKey(key));
    if (map.binaryData !== undefined && Object.hasOwn(map.binaryData, key))
      invalid(errors, `data[${key}]`, key, 'duplicate of key present in binaryData');
    size += utf8Length(map.data[key] as string);
  }
  for (const key in map.binaryData) {
    complain(errors, `binaryData[${key}]`, key, checkConfigMapKey(key));
    size += base64Length(map.binaryData[key] as string);
  }
  if (size > MAX_DATA_BYTES) tooLong(errors, '[]', MAX_DATA_BYTES);
}
