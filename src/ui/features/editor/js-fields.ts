/** Finds fields that a controller reads from its parent, but that the API server would never store there. */

import { parser } from '@lezer/javascript';
import { listed } from '../../../words/lists.ts';
import { type Definitions, fieldsOfKind } from './fields.ts';
import { parentKindIn } from './js-offers.ts';
import { TEXT } from './js-text.ts';

export interface Finding {
  /** From 1, in the code. */
  readonly line: number;
  readonly message: string;
}

export function unknownFieldsIn(definitions: Definitions, code: string): Finding[] {
  const kind = parentKindIn(code);
  const { spec } = fieldsOfKind(definitions, kind, []);
  const known = Object.keys(spec?.properties ?? {});
  if (known.length === 0 || spec?.['x-kubernetes-preserve-unknown-fields']) return [];
  const found: Finding[] = [];
  const cursor = parser.parse(code).cursor();
  while (cursor.next()) {
    if (cursor.name !== 'PropertyName' && cursor.name !== 'VariableDefinition') continue;
    const { from, to, node } = cursor;
    const field = code.slice(from, to);
    const isRead = /\bparent\??\.spec\??\.$/.test(code.slice(Math.max(0, from - 20), from));
    const pattern =
      node.parent?.name === 'PatternProperty' && node.prevSibling === null ? node.parent.parent : undefined;
    const isUnpacked = pattern && /^ *= *parent\??\.spec *(;|\n|\?\?)/.test(code.slice(pattern.to, pattern.to + 24));
    if ((isRead || isUnpacked) && !known.includes(field))
      found.push({
        line: code.slice(0, from).split('\n').length,
        message: TEXT.unknownField(kind, field, listed(known)),
      });
  }
  return found;
}
