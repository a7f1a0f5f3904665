/** What many workloads have in common is said once: their ConfigMaps, Secrets and claims, and the beginning of their names. */
import { sharedPrefixOf } from '../prefix.ts';
import type { Graph, Part, Row, Shared } from './parts.ts';
import { WORDS } from './text.ts';

const LEAST_SHARING = 3;
/** Of ConfigMaps and Secrets together, a card names so many. */
const MOST_NAMED = { small: 3, large: 2 };
const LARGE = 10;
const KIND_AT_END = /-(cm|config(map)?s?|env|secrets?)$/;
/** A longer name would need two lines, so it does not repeat that of its workload. */
const LONG = 24;

export function withoutRepeats(graph: Graph): Graph {
  const workloads = graph.parts.filter(({ type }) => type === 'workload');
  const namespaces = [...new Set(workloads.map(({ namespace = '' }) => namespace))];
  const prefixes = new Map<string, string>();
  const shared: Shared[] = [];
  const changed = new Map<Part, Part>();
  for (const namespace of namespaces) {
    const own = workloads.filter((one) => one.namespace === namespace);
    const prefix = sharedPrefixOf(own.map(({ name }) => name));
    if (prefix !== '' && own.every(({ name }) => name.startsWith(prefix))) prefixes.set(namespace, prefix);
    const nameOf = ({ name }: Part): string => name.slice(prefixes.get(namespace)?.length);
    const usersOf = ({ sign, name, isObject }: Row): Part[] =>
      own.filter(({ rows }) => isObject && rows.some((row) => row.isObject && row.sign === sign && row.name === name));
    const isShared = (row: Row): boolean => usersOf(row).length >= LEAST_SHARING;
    const groups = new Map<string, Row[]>();
    for (const part of own) {
      for (const row of part.rows.filter((one) => isShared(one) && usersOf(one)[0] === part)) {
        const users = whoOf(usersOf(row), own, nameOf);
        groups.set(users, [...(groups.get(users) ?? []), row]);
      }
      const rows = part.rows.filter((row) => !isShared(row));
      const most = MOST_NAMED[workloads.length > LARGE ? 'large' : 'small'];
      changed.set(part, { ...part, ...condensed(rows, part.name, most), shortName: nameOf(part) });
    }
    const shortened = (row: Row): Row => ({
      ...row,
      note: row.note?.replace(`→ ${prefixes.get(namespace) ?? ''}`, '→ '),
    });
    for (const part of graph.parts.filter((one) => one.type === 'entrance' && one.namespace === namespace))
      changed.set(part, { ...part, rows: part.rows.map(shortened) });
    for (const [users, rows] of groups)
      shared.push({ rows, users: namespaces.length > 1 ? WORDS.shared.in(users, namespace) : users });
  }
  const now = (part: Part): Part => changed.get(part) ?? part;
  const arrows = graph.arrows.map((one) => ({ ...one, from: now(one.from), to: now(one.to) }));
  return { ...graph, parts: graph.parts.map(now), arrows, shared, prefixes };
}

/** The shorter of the two lists: those that use it, or those that do not. */
function whoOf(users: readonly Part[], all: readonly Part[], nameOf: (part: Part) => string): string {
  const others = all.filter((one) => !users.includes(one));
  if (others.length === 0) return WORDS.shared.all;
  return others.length + 2 < users.length
    ? WORDS.shared.allBut(others.map(nameOf).join(', '))
    : users.map(nameOf).join(', ');
}

/** A ConfigMap or a Secret that is named after the workload needs only its sign, and the last one of a long list counts the rest. */
function condensed(all: readonly Row[], own: string, most: number): Pick<Part, 'rows' | 'signs'> {
  const isSetting = ({ sign }: Row): boolean => sign === 'config' || sign === 'secret';
  const isNamesake = ({ name }: Row): boolean => name === own || name.replace(KIND_AT_END, '') === own;
  const signs = (['config', 'secret'] as const).filter((sign) =>
    all.some((row) => row.sign === sign && isNamesake(row)),
  );
  const named = all.filter((row) => isSetting(row) && !isNamesake(row));
  const rows = all.flatMap((row): Row[] => {
    if (!isSetting(row)) return [row];
    const alike = named.filter(({ sign }) => sign === row.sign);
    const [first] = alike.toSorted((a, b) => +b.name.startsWith(own) - +a.name.startsWith(own));
    if (named.length <= most) return named.includes(row) ? [row] : [];
    return row === first ? [{ ...row, note: alike.length > 1 ? `+${alike.length - 1}` : undefined }] : [];
  });
  const shortened = (row: Row): Row =>
    row.name.length > LONG && row.name.startsWith(`${own}-`) ? { ...row, name: `…${row.name.slice(own.length)}` } : row;
  return { rows: rows.map(shortened), signs };
}
