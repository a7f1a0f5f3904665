/** Keeps the cards small. The names of ConfigMaps and Secrets go into a table, and what workloads have in common is said once. */
import { listed } from '../../../words/lists.ts';
import { sharedPrefixOf, shortNameOf } from '../../kit/prefix.ts';
import type { Graph, Part, Row, Shared } from '../reading/parts.ts';
import { WORDS } from '../text.ts';

const LEAST_SHARING = 3;
/** So few workloads have room for their configuration on their cards. */
const FEW = 3;
const LEAST_ALIKE = 5;
const MOST_NAMED = 4;
const MOST_USERS = 7;
const IN_TABLE = ['config', 'secret', 'volume'] as const;

export const isSetting = ({ sign }: Row): boolean => sign === 'config' || sign === 'secret';

export function withoutRepeats(graph: Graph): Graph {
  const workloads = graph.parts.filter(({ type }) => type === 'workload');
  const namespaces = [...new Set(workloads.map(({ namespace = '' }) => namespace))];
  const hasRoom =
    workloads.length <= FEW || workloads.flatMap(({ rows }) => rows.filter(isSetting)).length <= MOST_NAMED;
  const prefixes = new Map<string, string>();
  const shared: Shared[] = [];
  const changed = new Map<string, Part>();
  for (const namespace of namespaces) {
    const whole = workloads.filter((one) => one.namespace === namespace);
    const names = whole.map(({ name }) => name);
    const prefix = sharedPrefixOf(names);
    // A chart's main workload often has just the name of the release.
    if (prefix !== '' && whole.every(({ name }) => `${name}-`.startsWith(prefix))) prefixes.set(namespace, prefix);
    const own = withShortSettings(withPatterns(whole), prefixes.get(namespace) ?? '');
    const short = (name: string): string => shortNameOf(name, prefixes.get(namespace) ?? '', names);
    const nameOf = ({ name }: Part): string => short(name);
    const withShortNames = (words: string): string => words.replace(/[^\s,]+/g, short);
    const placed = (users: string): string => (namespaces.length > 1 ? WORDS.shared.in(users, namespace) : users);
    const isShared = (row: Row): boolean => usersOf(row, own).length >= LEAST_SHARING;
    const groups = new Map<string, Row[]>();
    for (const part of own) {
      for (const row of part.rows.filter((one) => isShared(one) && usersOf(one, own)[0] === part)) {
        const users = whoOf(usersOf(row, own), own, nameOf);
        groups.set(users, [...(groups.get(users) ?? []), row]);
      }
      const rows = part.rows.filter((row) => !isShared(row));
      const settings = rows.filter(isSetting);
      const rest = rows.filter((row) => !isSetting(row));
      const said =
        workloads.length <= FEW
          ? rest
          : rest.map((row) => (usersOf(row, own).length > 1 ? row : withoutOwnName(row, part, withShortNames)));
      const shortName = nameOf(part);
      if (hasRoom && settings.length <= MOST_NAMED) {
        changed.set(part.id, {
          ...part,
          shortName,
          signs: IN_TABLE.filter((sign) => part.rows.some((row) => row.sign === sign && isShared(row))),
          rows: [...said, ...settings],
        });
        continue;
      }
      const isUnique = workloads.filter(({ name }) => name === part.name).length === 1;
      if (settings.length > 0) addOwn(shared, settings, isUnique ? shortName : placed(shortName));
      changed.set(part.id, {
        ...part,
        shortName,
        rows: said,
        signs: IN_TABLE.filter((sign) => part.rows.some((row) => row.sign === sign && !rest.includes(row))),
      });
    }
    const shortened = (row: Row): Row => ({
      ...row,
      note: row.note && withShortNames(row.note),
    });
    for (const part of graph.parts.filter((one) => one.type === 'entrance' && one.namespace === namespace))
      changed.set(part.id, { ...part, rows: part.rows.map(shortened) });
    for (const [users, rows] of groups) shared.push({ rows, users: placed(users) });
  }
  const now = (part: Part): Part => changed.get(part.id) ?? part;
  const arrows = graph.arrows.map((one) => ({ ...one, from: now(one.from), to: now(one.to) }));
  return { ...graph, parts: graph.parts.map(now), arrows, shared, prefixes };
}

/** One program that runs in many roles is named in the legend, and not on each card. */
export function withoutCommonImage(graph: Graph): Graph {
  const workloads = graph.parts.filter(({ type }) => type === 'workload');
  const runners = (image?: string): Part[] => workloads.filter(({ images }) => images?.[0] === image);
  const image = workloads
    .flatMap(({ images }) => images?.[0] ?? [])
    .find((one) => runners(one).length >= Math.max(LEAST_ALIKE, workloads.length / 2));
  if (image === undefined) return graph;
  const plain = new Map(
    runners(image).map((part) => [part, part.images?.length === 1 ? { ...part, images: [] } : part]),
  );
  const now = (part: Part): Part => plain.get(part) ?? part;
  const count = runners(image).reduce((sum, { count = 1 }) => sum + count, 0);
  return {
    parts: graph.parts.map(now),
    arrows: graph.arrows.map((one) => ({ ...one, from: now(one.from), to: now(one.to) })),
    notes: [WORDS.commonImage(count, image)],
  };
}

/** ConfigMaps and Secrets lose the prefix only if all of them have it, or a reader could not tell which had. */
function withShortSettings(all: readonly Part[], prefix: string): readonly Part[] {
  if (all.some(({ rows }) => rows.some((row) => isSetting(row) && !row.name.startsWith(prefix)))) return all;
  const short = (row: Row): Row => (isSetting(row) ? { ...row, name: row.name.slice(prefix.length) } : row);
  return all.map((part) => ({ ...part, rows: part.rows.map(short) }));
}

/** A server and its worker often have the same configuration, and then share a row. */
function addOwn(table: Shared[], rows: readonly Row[], user: string): void {
  const twin = table.find((one) => one.isOwn && JSON.stringify(one.rows) === JSON.stringify(rows));
  if (twin) table[table.indexOf(twin)] = { ...twin, users: `${twin.users}, ${user}` };
  else table.push({ rows, users: user, isOwn: true });
}

const usersOf = ({ sign, name, isObject }: Row, all: readonly Part[]): Part[] =>
  all.filter(({ rows }) => isObject && rows.some((row) => row.isObject && row.sign === sign && row.name === name));

/** Many names such as `cart-env` and `shop-env` become one row, with an example. */
function withPatterns(all: readonly Part[]): Part[] {
  const examples = new Map<string, string>();
  const general = all.map((part) => ({
    ...part,
    rows: part.rows.map((row) => {
      if (!isSetting(row) || !`${row.name}-`.startsWith(`${part.name}-`) || usersOf(row, all).length !== 1) return row;
      const pattern = row.sign + row.name.slice(part.name.length);
      const example = examples.get(pattern) ?? row.name;
      examples.set(pattern, example);
      return { ...row, name: WORDS.shared.each(example) };
    }),
  }));
  return general.map((part, i) => ({
    ...part,
    rows: part.rows.map((row, n) => (usersOf(row, general).length >= LEAST_ALIKE ? row : (all[i]?.rows[n] as Row))),
  }));
}

/** The shorter of the two lists: those that use it, or those that do not. */
function whoOf(users: readonly Part[], all: readonly Part[], nameOf: (part: Part) => string): string {
  const others = all.filter((one) => !users.includes(one));
  if (others.length === 0) return WORDS.shared.all;
  if (Math.min(others.length, users.length) > MOST_USERS) return WORDS.workloads(users.length);
  return others.length + 2 < users.length ? WORDS.shared.allBut(listed(others.map(nameOf))) : listed(users.map(nameOf));
}

const FOR_ANY_VOLUME = /^(pvc?|claim\d?|vol|volume|data|storage|persistent)$/;

/** Of `pvc-shop-db-data` on `shop-db`, only the size is news. Other workloads are named as on their cards. */
function withoutOwnName(row: Row, { name }: Part, withShortNames: (words: string) => string): Row {
  if (row.sign === 'text' || row.sign === 'calls') return { ...row, name: withShortNames(row.name) };
  if (row.sign !== 'volume' || row.note === undefined) return row;
  const isPlain = row.name.split('-').every((word) => FOR_ANY_VOLUME.test(word) || name.split('-').includes(word));
  return isPlain ? { sign: 'volume', name: row.note } : row;
}
