/** Ways to say the same with fewer arrows. */
import { listed } from '../../../words/lists.ts';
import { sharedPrefixOf } from '../../kit/prefix.ts';
import { type Arrow, type Graph, type MayMerge, membersOf, type Part, type Row } from '../reading/parts.ts';
import { withFewSharedLines } from '../reading/shared-addresses.ts';
import { WORDS } from '../text.ts';
import { distinctArrows, linksOf } from './distinct.ts';
import { bundlesOf } from './hubs.ts';
import { junctionsOf } from './junctions.ts';
import { twinsAmong } from './twins.ts';

const MOST_NAMED = 5;

/** Telemetry goes first, because who sends it should not decide which workloads are alike. */
export function withFewerArrows(graph: Graph): Graph {
  const isAside = ({ from, to }: Arrow): boolean =>
    from.role === 'telemetry' || to.role === 'telemetry' || to.role === 'tool';
  const groups = withFewSharedLines(grouped(bundled(graph, isAside)));
  return joined(bundled(groups, (one) => !isAside(one) && !one.to.members));
}

const LEAST_GROUPED = 3;
/** Fewer lines are easy enough to follow. */
const LEAST_SAVED = 3;

/** Workloads with the same callers and the same callees stand on one shelf, which has their arrows. */
function grouped({ parts, arrows }: Graph): Graph {
  const linesOf = (part: Part): Arrow[] => arrows.filter(({ from, to }) => from === part || to === part);
  const programs = parts.filter(({ type, role }) => type === 'workload' && role !== 'store' && role !== 'queue');
  const signatureOf = (part: Part): string =>
    [
      part.namespace,
      part.role === 'job',
      ...linesOf(part)
        .map(({ from, to, type, doubt }) => (from === part ? `${type}>${to.id}` : `${type}<${from.id} ${doubt}`))
        .sort(),
    ].join();
  const shelves = new Map<Part, Part>();
  for (const members of twinsAmong(programs, signatureOf, LEAST_GROUPED)) {
    const first = members[0] as Part;
    const lines = linesOf(first);
    const isWorthIt = first.role === 'job' || lines.length * (members.length - 1) >= LEAST_SAVED;
    if (lines.length === 0 || !isWorthIt) continue;
    const name = headingOf(first, lines) ?? WORDS.group.alike(members.reduce((sum, { count = 1 }) => sum + count, 0));
    const shelf: Part = { id: `group/${first.id}`, type: 'group', name, namespace: first.namespace, rows: [], members };
    for (const member of members) shelves.set(member, shelf);
  }
  const now = (part: Part): Part => shelves.get(part) ?? part;
  const isFirst = (part: Part): boolean => membersOf(now(part))[0] === part;
  return {
    parts: parts.filter(isFirst).map(now),
    arrows: distinctArrows(arrows.map((one) => ({ ...one, from: now(one.from), to: now(one.to) }))),
  };
}

/** In characters. */
const LONGEST_HEADING = 36;

/** Says a group's arrows in words, if they are certain and all point one way, or why they are not certain. */
function headingOf(member: Part, lines: readonly Arrow[]): string | undefined {
  const { shared } = lines.find((one) => one.from === member && one.shared) ?? {};
  if (shared) return WORDS.sharing(shared);
  const others = lines.map(({ from, to }) => (from === member ? to : from));
  const names = listed(others.map(({ name, shortName = name }) => shortName));
  if (names.length > LONGEST_HEADING || lines.some(({ type }) => type !== 'call')) return undefined;
  if (lines.every(({ from }) => from === member)) return WORDS.group.calls(names);
  return lines.every(({ to }) => to === member) ? WORDS.group.called(names) : undefined;
}

/** A hub gets one arrow, from a list of its callers. */
function bundled({ parts, arrows }: Graph, counts: (call: Arrow) => boolean): Graph {
  const calls = arrows.filter((one) => one.type === 'call' && counts(one));
  const bundles = bundlesOf<Part, Arrow>(calls, ({ role }) => (role === 'job' ? undefined : role));
  const replaced = new Set(bundles.flatMap((bundle) => bundle.calls));
  const added = bundles.map(({ hub, way, ...bundle }): Arrow => {
    const others = bundle.others.flatMap(membersOf);
    const names = others.map(({ name, shortName = name, namespace }) =>
      namespace === hub.namespace || !hub.namespace || !namespace ? shortName : `${name}.${namespace}`,
    );
    const apps = parts.flatMap(membersOf).filter(({ type, role = 'front' }) => type === 'workload' && role === 'front');
    const isAll =
      others.length > MOST_NAMED && others.length === apps.length && apps.every((one) => others.includes(one));
    const list: Part = {
      id: `bundle/${way}/${hub.id}`,
      type: 'bundle',
      name: WORDS.bundle(way, others.length),
      namespace: hub.namespace,
      rows: [{ sign: 'text', name: isAll ? WORDS.allApps : names.sort().join(', '), isList: true }],
    };
    const ends = way === 'in' ? { from: list, to: hub } : { from: hub, to: list };
    return { ...ends, type: 'bundle', links: linksOf(bundle.calls) };
  });
  return {
    parts: [...parts, ...added.map(({ from, to }) => (from.type === 'bundle' ? from : to))],
    arrows: [...arrows.filter((one) => !replaced.has(one)), ...added],
  };
}

/** A junction is named after its callees, which is what the description of a caller lists. */
export function joined({ parts, arrows }: Graph): Graph {
  const junctions = (['call', 'guess'] as const).flatMap((type) =>
    junctionsOf<Part, Arrow>(arrows.filter((one) => one.type === type)).map((one) => ({ ...one, type })),
  );
  const replaced = new Set(junctions.flatMap(({ calls }) => calls));
  const added = junctions.map(({ callers, callees, calls, type }, i) => {
    const name = callees
      .flatMap(membersOf)
      .map((one) => one.name)
      .join(', ');
    const point: Part = { id: `junction/${i}`, type: 'junction', name, namespace: callers[0]?.namespace, rows: [] };
    const ends = [...callers.map((from) => ({ from, to: point })), ...callees.map((to) => ({ from: point, to }))];
    const lines = ends.map(({ from, to }): Arrow => {
      const links = linksOf(calls.filter((call) => call.from === from || call.to === to));
      return { from, to, type, links };
    });
    return { point, arrows: lines };
  });
  return {
    parts: [...parts, ...added.map(({ point }) => point)],
    arrows: [...arrows.filter((one) => !replaced.has(one)), ...added.flatMap((one) => one.arrows)],
  };
}

const LEAST_NESTING = { workloads: 13, stores: 4 };

/** In a larger app with a database per service, each is drawn on the card of its only caller. */
export function nested({ parts, arrows }: Graph): Graph {
  const isOnly = (arrow: Arrow): boolean =>
    !arrows.some((other) => other !== arrow && (other.to === arrow.to || other.from === arrow.to));
  const own = arrows
    .filter(({ from, to }) => from.type === 'workload' && to.type === 'workload' && to.role === 'store')
    // One that is published needs its own card to say so.
    .filter(({ to }) => !to.rows.some(({ name }) => /^(NodePort|LoadBalancer)/.test(name)))
    .filter((arrow) => arrow.from.namespace === arrow.to.namespace && isOnly(arrow));
  const workloads = parts.filter(({ type }) => type === 'workload');
  if (workloads.length < LEAST_NESTING.workloads || own.length < LEAST_NESTING.stores) return { parts, arrows };
  const owners = new Map(own.map(({ from }) => [from, { ...from, stores: own.filter((one) => one.from === from) }]));
  const now = (part: Part): Part => owners.get(part) ?? part;
  return {
    parts: parts.filter((part) => !own.some(({ to }) => to === part)).map(now),
    arrows: arrows.flatMap((one) => (own.includes(one) ? [] : { ...one, from: now(one.from), to: now(one.to) })),
  };
}

/** Fewer have room for a card each. */
const LEAST_MERGED = 9;

/** Workers that differ only in their names, and Jobs with the same arrows, are one card, which lists them. */
export function merged({ parts, arrows }: Graph, mayMerge: MayMerge = () => true): Graph {
  const workers = parts.filter(
    (part) => part.type === 'workload' && !part.ports && !arrows.some(({ to }) => to === part),
  );
  const groups = twinsAmong(
    workers,
    (part) => {
      const calls = arrows.flatMap(({ from, to, type }) => (from === part ? `${type} ${to.id}` : []));
      if (part.id.startsWith('Job/')) return JSON.stringify([part.namespace, calls.sort()]);
      return calls.length > 0
        ? JSON.stringify([part.namespace, part.kind, part.images, part.rows, calls.sort()])
        : undefined;
    },
    LEAST_MERGED,
  ).filter((twins) => mayMerge(twins.map(({ id }) => id)));
  const cards = new Map<Part, Part>();
  for (const twins of groups) {
    const first = twins.reduce((one, other) => (other.name.length < one.name.length ? other : one));
    const others = twins.flatMap((one) => (one === first ? [] : one.name));
    const allHave = (field: 'rows' | 'images'): boolean =>
      twins.every((one) => JSON.stringify(one[field]) === JSON.stringify(first[field]));
    const prefix = first.role === 'job' ? sharedPrefixOf(twins.map(({ name }) => name)) : '';
    const names = others.map((name) => (prefix && first.name.startsWith(prefix) ? name.replace(prefix, '…') : name));
    const rows: Row[] = [
      { sign: 'text', name: names.join(', '), isList: true },
      ...(allHave('rows') ? first.rows : []),
    ];
    const card: Part = {
      ...first,
      images: allHave('images') ? first.images : undefined,
      name: `${first.name} ${WORDS.more(others.length)}`,
      rows,
      merged: twins.map(({ id }) => id),
    };
    for (const twin of twins) cards.set(twin, card);
  }
  const now = (part: Part): Part => cards.get(part) ?? part;
  return {
    parts: parts.filter((part) => now(part).id === part.id).map(now),
    arrows: distinctArrows(arrows.map((one) => ({ ...one, from: now(one.from) }))),
  };
}
