/** Ways to say the same with fewer arrows. */
import { bundlesOf } from '../layers/hubs.ts';
import { junctionsOf } from '../layers/junctions.ts';
import { twinsAmong } from '../layers/twins.ts';
import type { Arrow, Graph, Part, Row } from './parts.ts';
import { WORDS } from './text.ts';

const MOST_NAMED = 5;

/** A hub gets one arrow, from a list of its callers. */
export function bundled({ parts, arrows }: Graph): Graph {
  const calls = arrows.filter(({ type }) => type === 'call');
  const bundles = bundlesOf<Part, Arrow>(calls, ({ role }) => (role === 'job' ? undefined : role));
  const replaced = new Set(bundles.flatMap((bundle) => bundle.calls));
  const added = bundles.map(({ hub, way, others }): Arrow => {
    const names = others.map(({ name, shortName = name, namespace }) =>
      namespace === hub.namespace || !hub.namespace || !namespace ? shortName : `${name}.${namespace}`,
    );
    const apps = parts.filter(({ type, role = 'front' }) => type === 'workload' && role === 'front');
    const isAll =
      others.length > MOST_NAMED && others.length === apps.length && apps.every((one) => others.includes(one));
    const list: Part = {
      ...{ id: `bundle/${way}/${hub.id}`, type: 'bundle', name: WORDS.bundle(way, others.length) },
      ...{
        namespace: hub.namespace,
        rows: [{ sign: 'text', name: isAll ? WORDS.allApps : names.sort().join(', '), isList: true }],
      },
    };
    return way === 'in' ? { from: list, to: hub, type: 'bundle' } : { from: hub, to: list, type: 'bundle' };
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
  const added = junctions.map(({ callers, callees, type }, i) => {
    const name = callees.map((one) => one.name).join(', ');
    const point: Part = { id: `junction/${i}`, type: 'junction', name, namespace: callers[0]?.namespace, rows: [] };
    const ends = [...callers.map((from) => ({ from, to: point })), ...callees.map((to) => ({ from: point, to }))];
    return { point, arrows: ends.map((one): Arrow => ({ ...one, type })) };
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

/** Workers that differ only in their names are one card, which lists them. */
export function merged({ parts, arrows }: Graph): Graph {
  const workers = parts.filter(
    (part) => part.type === 'workload' && !part.ports && !arrows.some(({ to }) => to === part),
  );
  const groups = twinsAmong(workers, (part) => {
    const calls = arrows.flatMap(({ from, to, type }) => (from === part ? `${type} ${to.id}` : []));
    return calls.length > 0 ? JSON.stringify([part.namespace, part.kind, part.rows, calls.sort()]) : undefined;
  });
  const cards = new Map<Part, Part[]>(groups.flat().map((part) => [part, []]));
  for (const twins of groups) {
    const first = twins.reduce((one, other) => (other.name.length < one.name.length ? other : one));
    const others = twins.flatMap((one) => (one === first ? [] : one.name));
    const rows: Row[] = [{ sign: 'text', name: others.join(', '), isList: true }, ...first.rows];
    cards.set(first, [{ ...first, name: `${first.name} ${WORDS.more(others.length)}`, rows }]);
  }
  const now = (part: Part): Part[] => cards.get(part) ?? [part];
  return {
    parts: parts.flatMap(now),
    arrows: arrows.flatMap((one) => now(one.from).map((from) => ({ ...one, from }))),
  };
}
