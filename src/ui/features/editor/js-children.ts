/** Checks the children that a controller's code spells out against their schemas, before the API server refuses them. */

import { parser } from '@lezer/javascript';
import { listed } from '../../../words/lists.ts';
import { type Definitions, type FieldSchema, fieldsOfKind, kindNames, schemaOfKind } from './fields.ts';
import type { Finding } from './js-fields.ts';
import { parentKindIn, type SyntaxNode } from './js-offers.ts';
import { TEXT } from './js-text.ts';

interface Property {
  readonly name: string;
  readonly node: SyntaxNode;
  /** For `{ labels }`, the name itself. */
  readonly value: SyntaxNode;
}

/** Deeper than any schema, and the end for a constant that contains itself. */
const MOST_DEPTH = 14;
const MOST_NAMED = 8;
const JOB_PODS = /^(Job|CronJob\.spec\.jobTemplate)\.spec\.template\.spec$/;
/** These fields are strings that also take numbers. */
const TAKES_NUMBERS = /^(limits|requests|hard|capacity|default|defaultRequest|max|min|overhead|sizeLimit)$/;

export function mistakesOfChildren(definitions: Definitions, code: string): Finding[] {
  const textOf = ({ from, to }: SyntaxNode): string => code.slice(from, to);
  const objects: SyntaxNode[] = [];
  const constants = new Map<string, SyntaxNode | undefined>();
  for (const cursor = parser.parse(code).cursor(); cursor.next(); ) {
    const { name, node } = cursor;
    if (name === 'ObjectExpression') objects.push(node);
    if (name !== 'VariableDefinition') continue;
    const isConstant = node.prevSibling?.name === 'const' && node.nextSibling?.name === 'Equals';
    // A name that is declared twice, or whose value is changed later, could be anything.
    const isChanged = new RegExp(`(?<![\\w$.])${textOf(node).replaceAll('$', '\\$')}[.[][\\w$.'"[\\]]* *= `).test(code);
    const isSure = isConstant && !isChanged && !constants.has(textOf(node));
    constants.set(textOf(node), isSure ? (node.nextSibling?.nextSibling ?? undefined) : undefined);
  }

  const propertiesOf = (object: SyntaxNode): Property[] =>
    object.getChildren('Property').flatMap((node) => {
      const { firstChild: key, lastChild: value } = node;
      const isNamed = key?.name === 'PropertyDefinition' || key?.name === 'String';
      return isNamed && value ? { name: textOf(key).replace(/^['"]|['"]$/g, ''), node, value } : [];
    });

  const ofParent = fieldsOfKind(definitions, parentKindIn(code), ['spec']);
  const isNoText = (value: SyntaxNode): boolean => {
    const field = /^parent\??\.spec\??\.(\w+)$/.exec(textOf(value))?.[1];
    return (
      /^(Number|BooleanLiteral)$/.test(value.name) ||
      /^(integer|number|boolean)$/.test(ofParent[field ?? '']?.type ?? '')
    );
  };

  const found = new Map<string, Finding>();
  const say = ({ from }: SyntaxNode, message: string): void =>
    void found.set(message, { line: code.slice(0, from).split('\n').length, message });

  function check(kind: string, path: readonly string[], written: SyntaxNode, schema: FieldSchema, depth: number): void {
    const isName = /^(VariableName|PropertyDefinition)$/.test(written.name);
    const value = isName ? constants.get(textOf(written)) : written;
    if (value === undefined || depth > MOST_DEPTH) return;
    const place = [kind, ...path].join('.');
    const wantsText = schema.type === 'string' && !schema.format && !path.some((key) => TAKES_NUMBERS.test(key));
    if (wantsText && isNoText(value)) say(written, TEXT.needsText(place, textOf(value)));
    if (value.name === 'ArrayExpression')
      for (let item = value.firstChild; item; item = item.nextSibling) check(kind, path, item, schema, depth + 1);
    if (value.name !== 'ObjectExpression') return;
    const properties = propertiesOf(value);
    for (const { name, node, value: inner } of properties) {
      const own = schemaOfKind(definitions, kind, [...path, name]);
      const known = Object.keys(schema.properties ?? {});
      if (own) check(kind, [...path, name], inner, own, depth + 1);
      else if (known.length > MOST_NAMED) say(node, TEXT.noField(place, name));
      else say(node, `${TEXT.noField(place, name)} ${TEXT.has(listed(known))}`);
    }
    // What is spread or computed may bring the rest.
    if (properties.length < value.getChildren('Property').length || path.length === 0) return;
    const lacks = (name: string): boolean => !properties.some((one) => one.name === name);
    const missing = (schema.required ?? []).filter(lacks);
    if (missing.length > 0) say(value, TEXT.needs(place, listed(missing)));
    if (JOB_PODS.test(place) && lacks('restartPolicy')) say(value, TEXT.needsRestartPolicy);
  }

  const kinds = kindNames(definitions);
  const isSure = (object: SyntaxNode): boolean =>
    object.parent?.name !== 'VariableDeclaration' || [...constants.values()].some((one) => one?.from === object.from);
  for (const object of objects.filter(isSure)) {
    const properties = propertiesOf(object);
    const named = properties.find(({ name, value }) => name === 'kind' && value.name === 'String');
    const kind = named ? textOf(named.value).slice(1, -1) : '';
    // A reference, such as a roleRef, has a kind but no metadata.
    if (kinds.includes(kind) && properties.some(({ name }) => name === 'metadata'))
      check(kind, [], object, schemaOfKind(definitions, kind, []) ?? {}, 0);
  }
  return [...found.values()];
}
