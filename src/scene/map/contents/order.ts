/** Who calls whom, and the order of the rows that follows from it. */

import type { Deployment, Pod, Service } from '../../../model/api/generated/types.ts';
import { knownOf } from '../../../model/apps/app-map.ts';
import { groupBy } from '../../../model/lists.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { awaitsSender, calledService } from '../../../model/traffic/requests.ts';
import { virtualTime } from '../../kit/api-time.ts';
import type { Focus } from '../../kit/focus.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';
import { isUncomposed } from '../parts.ts';
import { hasService, type Row, rowWith } from './rows.ts';

export interface Call {
  readonly from: Row;
  readonly service: string;
  /** A manifest names it, or it is a steady flow of requests. The calls of a script come and go. */
  readonly isLasting: boolean;
  readonly isFailing: boolean;
  /** Only the workload's present manifest says so. */
  readonly isOnlyDeclared: boolean;
}

/** The calls that the manifests name, and those that pods are making. Their Service may be missing. */
export function callsAmong(sheet: Sheet, rows: readonly Row[]): Call[] {
  const { state } = sheet;
  const own = rows.filter(({ isSystem }) => !isSystem);
  const workloads = own.flatMap(({ apps }) => apps.map(({ object }) => object));
  const made = state.users.flatMap((users) => {
    const { isAsking, isScript, spec, served } = users;
    const service = calledService(users);
    // The host in a URL may well be outside the cluster.
    const isToService = users.service !== undefined || (!isScript && state.object(service) !== undefined);
    const awaitsPod = awaitsSender(state, users);
    if (!(isAsking || awaitsPod) || spec.from === undefined || !isToService) return [];
    const isFailing = awaitsPod || (served !== undefined && served.percent < 100 && served.errorStatus === undefined);
    return {
      from: spec.fromWorkload ?? spec.from,
      service,
      isLasting: !isScript && spec.times === undefined,
      isFailing,
      isOnlyDeclared: false,
    };
  });
  const failed = state.users.flatMap((users) => users.calls ?? []).filter(({ lately }) => lately.failed > 0);
  const declared = knownOf(storeOf(state), workloads)
    .calls.filter(({ exists, isOperated }) => exists || !isOperated)
    .map((call) => ({ ...call, isLasting: true, isFailing: false, isOnlyDeclared: true }));
  // No request may come as far as a call that cannot succeed.
  const cutOff = new Set(
    (isUncomposed(sheet.focus) ? (sheet.focus.cutOff ?? []) : []).map((call) => {
      const [caller = '', service] = call.split('>');
      return `${rowWith(sheet, own, caller)?.id} ${service}`;
    }),
  );
  const calls = new Map<string, Call>();
  for (const { from: key, service, isLasting, isFailing, isOnlyDeclared } of [...made, ...declared]) {
    const from = rowWith(sheet, own, key);
    if (from === undefined || hasService(from, service)) continue;
    const id = `${from.id} ${service}`;
    const same = calls.get(id);
    calls.set(id, {
      from,
      service,
      isLasting: same?.isLasting || isLasting,
      isOnlyDeclared: (same?.isOnlyDeclared ?? true) && isOnlyDeclared,
      isFailing:
        same?.isFailing ||
        isFailing ||
        cutOff.has(id) ||
        failed.some((one) => one.from === from.id && one.to === service),
    });
  }
  return [...calls.values()];
}

/** During a rollout, a pod of an older revision may not know the Service at all. */
export function makesCall({ state, apps }: Sheet, pod: Pod, { service, isOnlyDeclared }: Call): boolean {
  const revision = apps.revisionOf(pod);
  const { revisions = [], object } = apps.ofPod(pod) ?? {};
  const { metadata, status } = (object ?? {}) as Partial<Deployment>;
  // Until its controller has seen a change, a workload has no new revision, and all its pods are old.
  const isCurrent = revision ? revision === revisions[0] : metadata?.generation === status?.observedGeneration;
  if (!isOnlyDeclared || isCurrent) return true;
  return knownOf(storeOf(state), [pod]).calls.some((call) => call.service === service);
}

/**
 * Callers come before those that they call, and the rows of one Service are neighbours. Rows that the reader has already
 * seen keep their order even if that breaks these rules.
 */
export function inOrder(rows: readonly Row[], calls: readonly Call[], focus: Focus): Row[] {
  const seen = focus.memory?.order ?? [];
  const wanted = callersFirst(rows, calls, isUncomposed(focus));
  const byId = new Map(rows.map((row) => [row.id, row]));
  const order = seen.flatMap((id) => byId.get(id) ?? []);
  const known = roomAround(focus).isSteady ? [...order] : [];
  for (const [i, row] of wanted.entries()) {
    if (order.includes(row)) continue;
    const place = known.length > 0 ? placeOfNew(row, order, known, calls) : order.indexOf(wanted[i - 1] as Row) + 1;
    order.splice(place, 0, row);
  }
  return order;
}

/** Before the first known row that it calls, also through others, or beside a row with the same Service. Otherwise it is last. */
function placeOfNew(row: Row, order: readonly Row[], known: readonly Row[], calls: readonly Call[]): number {
  const called = new Set(calls.filter(({ from }) => from === row).map(({ service }) => service));
  for (const key of called) for (const { from, service } of calls) if (hasService(from, key)) called.add(service);
  const callee = known.find(({ services }) => services.some((one) => called.has(keyIn(one))));
  if (callee !== undefined) return order.indexOf(callee);
  return order.findLastIndex(({ services }) => services.some((one) => row.services.includes(one))) + 1 || order.length;
}

/** Rows that have been seen come first, in that order, and Services without a workload last. */
export function byArrival(rows: readonly Row[], arrivals: readonly string[] = []): Row[] {
  const places = new Map(arrivals.map((id, place) => [id, place]));
  const placeOf = ({ id, type }: Row): number =>
    type === 'service' ? places.size + 1 : (places.get(id) ?? places.size);
  return rows.toSorted((one, other) => placeOf(one) - placeOf(other));
}

/** The rows that users call come first, so that their pipe crosses no arrow. */
export function enteredFirst({ state }: Sheet, rows: readonly Row[]): Row[] {
  const isEntered = (row: Row): boolean =>
    state.users.some(({ spec, service = '' }) => !spec.from?.startsWith('Pod/') && hasService(row, service));
  return rows.toSorted((one, other) => Number(isEntered(other)) - Number(isEntered(one)));
}

/** With `keepsCallsShort`, what a row calls comes before the rows that have nothing to do with it. */
function callersFirst(rows: readonly Row[], calls: readonly Call[], keepsCallsShort: boolean): Row[] {
  const callsTo = groupBy(calls, ({ service }) => service);
  const visited = new Set<Row>();
  const order: Row[] = [];
  const visit = (row: Row): void => {
    if (visited.has(row)) return;
    const neighbours = rows.filter(
      (other) => !visited.has(other) && (other === row || other.services.some((one) => row.services.includes(one))),
    );
    for (const one of neighbours) visited.add(one);
    for (const service of neighbours.flatMap(({ services }) => services))
      for (const { from } of callsTo.get(keyIn(service)) ?? []) visit(from);
    order.push(...neighbours);
  };
  const callsFrom = groupBy(keepsCallsShort ? calls : [], ({ from }) => from);
  const calleesOf = (caller: Row): Row[] =>
    (callsFrom.get(caller) ?? []).flatMap(({ service }) => rows.filter((row) => hasService(row, service)));
  for (const row of rows) if (row.services.some(hasNodePort)) visit(row);
  let followed = 0;
  for (const row of rows) {
    while (followed < order.length) for (const callee of calleesOf(order[followed++] as Row)) visit(callee);
    visit(row);
  }
  return order;
}

const hasNodePort = ({ spec }: Service): boolean => spec.ports?.some(({ nodePort }) => nodePort) === true;

/** The objects of one apply arrive one by one, so a row's calls are not known at once. The API's times are whole seconds. */
const ARRIVAL_MS = 2_000;

/** The ids of the rows whose order is final. */
export function settledOrder(rows: readonly Row[], now: number, seen: readonly string[] = []): string[] {
  const known = new Set(seen);
  const hasArrived = ({ object }: Row): boolean =>
    (virtualTime(object.metadata.creationTimestamp) ?? 0) + ARRIVAL_MS <= now;
  return rows.filter((row) => known.has(row.id) || hasArrived(row)).map(({ id }) => id);
}
