/**
 * The order of workloads decides on which nodes they run, and that of Services when their users start. One file has the
 * order that its author gave it. A folder and Kustomize only sort by name, so their objects get an order that no name affects.
 */

import type { KubernetesObject } from '../../model/api/object.ts';
import { listAt, valueAt } from '../../model/api/unvalidated.ts';
import { softwareOfImage } from '../../model/apps/known-images.ts';
import { groupBy } from '../../model/lists.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { foundIn } from './app-calls.ts';
import type { App } from './needs.ts';

/** A call to a Service, or a Service's choice of a workload. Both ends are keys. */
interface Link {
  readonly from: string;
  readonly to: string;
}

/** Each round looks one link further. */
const MOST_ROUNDS = 12;

/** By their keys, a rank for the Services and then the workloads. Those with the same fields differ by their neighbours. */
export function ranksIn(app: App): ReadonlyMap<string, number> {
  const links = foundIn(app, ({ calls, behind }): Link[] => [
    ...calls.map(({ from, service }) => ({ from, to: service })),
    ...[...behind].flatMap(([from, workloads]) => workloads.map((one) => ({ from, to: keyIn(one) }))),
  ]);
  const outgoing = groupBy(links, ({ from }) => from);
  const incoming = groupBy(links, ({ to }) => to);
  const objects = app.objects.filter((one) => one.kind === 'Service' || podTemplateOf(one)?.spec);
  let ranks = ranked(objects, shapeOf);
  const rankOf = (key: string): string => String(ranks.get(key) ?? 0).padStart(6, '0');
  const withNeighbours = (object: KubernetesObject): string => {
    const key = keyIn(object);
    const callees = (outgoing.get(key) ?? []).map(({ to }) => rankOf(to));
    const callers = (incoming.get(key) ?? []).map(({ from }) => rankOf(from));
    return `${rankOf(key)} ${callees.sort()} ${callers.sort()}`;
  };
  for (let round = 0; round < MOST_ROUNDS; round++) ranks = ranked(objects, withNeighbours);
  return ranks;
}

/** From 1. Objects with the same text share a rank. */
function ranked(objects: readonly KubernetesObject[], textOf: (one: KubernetesObject) => string): Map<string, number> {
  const groups = [...groupBy(objects, textOf)].sort(([a], [b]) => (a < b ? -1 : 1));
  return new Map(groups.flatMap(([, same], index) => same.map((one) => [keyIn(one), index + 1] as const)));
}

function shapeOf(object: KubernetesObject): string {
  const pod = podTemplateOf(object)?.spec;
  const fields = JSON.stringify(valueAt(object, 'spec'), (field, value) =>
    typeof value === 'string' && !/^(type|cpu|memory)$/.test(field) ? '' : value,
  );
  const software = listAt(pod, 'containers').map(({ image }) => softwareOfImage(String(image))?.images[0]);
  return [pod ? 'workload' : 'service', fields, object.kind, ...software].join();
}
