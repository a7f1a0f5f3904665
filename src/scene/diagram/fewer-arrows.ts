/** Two ways to say the same with fewer arrows. */
import { bundlesOf } from '../layers/hubs.ts';
import { junctionsOf } from '../layers/junctions.ts';
import type { Arrow, Graph, Part } from './parts.ts';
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
      ...{ namespace: hub.namespace, rows: [{ sign: 'text', name: isAll ? WORDS.allApps : names.sort().join(', ') }] },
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
  const junctions = junctionsOf<Part, Arrow>(arrows.filter(({ type }) => type === 'call'));
  const replaced = new Set(junctions.flatMap(({ calls }) => calls));
  const added = junctions.map(({ callers, callees }, i) => {
    const name = callees.map((one) => one.name).join(', ');
    const point: Part = { id: `junction/${i}`, type: 'junction', name, namespace: callers[0]?.namespace, rows: [] };
    const ends = [...callers.map((from) => ({ from, to: point })), ...callees.map((to) => ({ from: point, to }))];
    return { point, arrows: ends.map((one): Arrow => ({ ...one, type: 'call' })) };
  });
  return {
    parts: [...parts, ...added.map(({ point }) => point)],
    arrows: [...arrows.filter((one) => !replaced.has(one)), ...added.flatMap((one) => one.arrows)],
  };
}
