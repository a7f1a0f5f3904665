/** Sorts the parts of a figure into tiers, so that each line leads from one tier to a later one. */
import { isComponent } from './objects.ts';
import type { Join, Plan } from './plan.ts';

export const leadsTo = (joins: readonly Join[], start: number, end: number): boolean =>
  start === end || joins.some(([from, to]) => from === start && leadsTo(joins, to, end));

export const holdsPods = (part = ''): boolean => /^(pods|zones)\b/.test(part);

const WORKLOAD = /^(deploy|sts|statefulset|ds|daemonset|rs|replicaset)/;

/** Arrows follow the order of `show`, except where that would say something untrue. */
function oriented({ parts, joins }: Plan): Join[] {
  return joins.map(([from, to, by]) => {
    const [one = '', other = ''] = [parts[from], parts[to]];
    // A ConfigMap, say, does not stand between a workload and its pods.
    const isBetween =
      WORKLOAD.test(one) &&
      !WORKLOAD.test(other) &&
      !holdsPods(other) &&
      !isComponent(other) &&
      joins.some(([start, end]) => start === to && holdsPods(parts[end]));
    const isClient = one === 'etcd' || (one === 'apiserver' && isComponent(other) && other !== 'etcd');
    const isCertificate = /^(ing|gateway)/.test(one) && other.startsWith('secret');
    return by === 'arrow' && (isBetween || isClient || isCertificate)
      ? [to, from, /^(svc|service)s?\b/.test(other) ? 'pipe' : by]
      : [from, to, by];
  });
}

/** Without those that close a circle, and those that only repeat a longer way, such as from the users past a Service. */
export function drawnJoins(plan: Plan): Join[] {
  const { parts } = plan;
  const joins = oriented(plan);
  // Requests go between the pods of workloads, where those are shown.
  const hasItsPods = (part: number): boolean =>
    WORKLOAD.test(parts[part] ?? '') &&
    joins.some(
      ([from, to, by]) => by === 'arrow' && [from, to].includes(part) && holdsPods(parts[from === part ? to : from]),
    );
  const all: Join[] = [];
  for (const kind of ['call', 'pipe', 'arrow'])
    for (const join of joins.filter(([, , by]) => by === kind)) {
      const [from, to] = join;
      const isDetour = kind !== 'arrow' && (hasItsPods(from) || hasItsPods(to));
      const isKnown = all.some(([one, other]) => one === from && other === to);
      if (!isDetour && !isKnown && !leadsTo(all, to, from)) all.push(join);
    }
  const onward = all.filter(([, , by]) => by !== 'call');
  const direct = all.filter(
    ([from, to, by]) =>
      !all.some(
        ([one, next, first]) =>
          one === from && next !== to && (first === 'call') === (by === 'call') && leadsTo(onward, next, to),
      ),
  );
  // Arrows from several workloads to each zone would cross. Colours and icons say whose pods are where.
  const spread = direct.filter(
    ([from, to, by]) =>
      by === 'arrow' &&
      [from, to].some((one) => WORKLOAD.test(parts[one] ?? '') && !/^(rs|replicaset)/.test(parts[one] ?? '')) &&
      [from, to].some((one) => parts[one] === 'zones'),
  );
  return (plan.named?.length ?? 0) > 1 ? direct.filter((join) => !spread.includes(join)) : direct;
}

/** It stands below the others without lines: a namespace, or a budget whose arrows to each zone would cross the pipes. */
export function standsAside(parts: readonly string[], joins: readonly Join[], part: number): boolean {
  const isPiped = (other: number): boolean =>
    parts[other] === 'zones' && joins.some(([, to, by]) => to === other && by !== 'arrow');
  const own = joins.filter(([from, to]) => from === part || to === part);
  if (own.length === 0) return joins.length > 0 && /^(ns|namespace)\//.test(parts[part] ?? '');
  return own.every(([from, to, by]) => by === 'arrow' && isPiped(from === part ? to : from));
}

/** `shown` and the result have indexes of `parts`. */
export function tiersOf(parts: readonly string[], shown: readonly number[], joins: readonly Join[]): number[][] {
  const earliest = (part: number): number =>
    Math.max(0, ...joins.flatMap(([from, to]) => (to === part ? earliest(from) + 1 : [])));
  const kindOf = (part: number): string | undefined =>
    /^(deploy|sts|statefulset|ds|daemonset)/.test(parts[part] ?? '') ? 'workload' : parts[part]?.split('/')[0];
  const latest = (part: number): number => {
    const next = joins.flatMap(([from, to]) => (from === part ? latest(to) - 1 : []));
    if (next.length > 0) return Math.min(...next);
    // Separate chains that end in the same kind end side by side.
    const isApart = (other: number): boolean =>
      !shown.some((one) => leadsTo(joins, one, part) && leadsTo(joins, one, other));
    return Math.max(
      ...[part, ...shown.filter((other) => kindOf(other) === kindOf(part) && isApart(other))].map(earliest),
    );
  };
  const tiers: number[][] = [];
  const joined = shown.filter((part) => joins.some(([from, to]) => from === part || to === part));
  for (const part of joined) tiers[latest(part)] = [...(tiers[latest(part)] ?? []), part];
  // A part without lines stands with a neighbour of its kind, or else before or after all that are joined.
  let before = 0;
  for (const part of shown.filter((one) => !joined.includes(one))) {
    const kin = tiers.find((tier) => tier.some((one) => Math.abs(one - part) === 1 && kindOf(one) === kindOf(part)));
    if (kin) kin.push(part);
    else tiers.splice(part < (joined[0] ?? 0) ? before++ : tiers.length, 0, [part]);
  }
  // Lines that pass a tier run along the far edge, so their ends come last.
  const passing = joins.flatMap(([from, to]) => (latest(to) > latest(from) + 1 ? [from, to] : []));
  const rank = (part: number): number => part + (passing.includes(part) ? parts.length : 0);
  return tiers.map((tier) => tier.sort((one, other) => rank(one) - rank(other)));
}
