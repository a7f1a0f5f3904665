/** The diagram as a Mermaid flowchart, for those who want to edit it. */
import type { Arrow, Graph, Part } from './reading/parts.ts';
import { isSetting } from './simplifying/shared.ts';
import { WORDS } from './text.ts';

const LINES: Readonly<Record<Arrow['type'], string>> = {
  entrance: '==>',
  call: '-->',
  guess: '-.->',
  bundle: '-->',
  relation: '-->',
};

/** In a line with one of its keywords for styles, Mermaid takes what follows a colon for a colour, and drops a semicolon. */
function escaped(text: string, line = text): string {
  const signs = /style|classDef/.test(line) ? /["#&<>`*%\\$:]/g : /["#&<>`*%\\$]/g;
  return text.replace(signs, (sign) => `#${sign.charCodeAt(0)};`);
}

function shapeOf({ type, name, kind, ports, role, rows, images = [] }: Part): string {
  const details = rows.flatMap((row) =>
    isSetting(row) ? [] : `${row.sign === 'calls' ? '→ ' : ''}${row.name} ${row.note ?? ''}`,
  );
  const lines = [name, `${kind ?? ''} ${ports ?? ''}`, ...images, ...details].flatMap(
    (line, _, all) => escaped(line.trim(), all.join()) || [],
  );
  const label = `"${lines.join('<br>')}"`;
  if (role === 'store') return `[(${label})]`;
  return type === 'users' || type === 'outside' ? `([${label}])` : type === 'entrance' ? `(${label})` : `[${label}]`;
}

export function mermaidOf({ parts, arrows, notes = [] }: Graph): string {
  // A bare name could be one of Mermaid's keywords, such as `end`, or occur twice.
  const stems = parts.map(({ type, name }) => `${type}_${name.replace(/\W+/g, '_')}`);
  const ids = new Map(
    parts.map(({ id }, i) => [id, stems.indexOf(stems[i] ?? '') < i ? `${stems[i]}__${i}` : stems[i]]),
  );
  const frames = [...new Set(parts.map(({ namespace }) => namespace))].flatMap((namespace, i) => {
    const own = parts.flatMap((part) => (part.namespace === namespace ? ids.get(part.id) + shapeOf(part) : []));
    const heading = `subgraph namespace${i}["${WORDS.namespace} ${namespace}"]`;
    return namespace ? [heading, ...own.map((line) => `  ${line}`), 'end'] : own;
  });
  const lines = arrows.map(
    ({ from, to, type, doubt }) =>
      `${ids.get(from.id)} ${doubt ? `-.->|"${escaped(doubt)}"|` : LINES[type]} ${ids.get(to.id)}`,
  );
  const absent = parts.flatMap(({ id, type }) =>
    type === 'absent' || type === 'custom' ? `style ${ids.get(id)} stroke-dasharray:4` : [],
  );
  const has = (wanted: Arrow['type']): boolean => arrows.some(({ type }) => type === wanted);
  const said = [...(has('call') ? [`→ ${WORDS.call}`] : []), ...(has('guess') ? [`⇢ ${WORDS.guess}`] : []), ...notes];
  const legend =
    said.length > 0
      ? [`legend["${said.map((one) => escaped(one, said.join())).join('<br>')}"]`, 'style legend fill:none,stroke:none']
      : [];
  return `${['flowchart LR', ...frames, ...lines, ...absent, ...legend].join('\n  ')}\n`;
}
