/** The table's rows for callers that are not part of the app. */
import type { Pod, Service } from '../../../../model/api/generated/types.ts';
import { hostPortsOf } from '../../../../model/apps/host-ports.ts';
import { outsidersOf } from '../../../../model/apps/outsiders.ts';
import { storeOf } from '../../../../model/objects/object-store.ts';
import { selectsLabels } from '../../../../model/objects/relations.ts';
import { INTERNET, type Outsider } from '../../../../model/pictures/reach.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { includes } from '../../../kit/staging.ts';
import { isBlocked, type Pair, type Party } from './parties.ts';
import { TEXT } from './text.ts';

const STRANGER: Outsider = { key: 'stranger', name: '', pod: { labels: {}, namespaceLabels: {} } };

/** The ports of each party to which any pod may connect, for lack of a policy or by one that admits everybody. */
export function openPortsOf(sheet: Sheet, parties: readonly Party[]): Map<string, readonly number[]> {
  const reach = sheet.ask('reach', { from: [], outsiders: [STRANGER], to: parties.map(({ key }) => key) });
  return new Map(parties.map(({ key }) => [key, reach?.[STRANGER.key]?.[key]?.open ?? []]));
}

export function outsidersFor(sheet: Sheet, parties: readonly Party[]): Outsider[] {
  if (!includes(sheet.focus, 'extras')) return [];
  const pods = parties.map(({ pod }) => pod);
  return [
    ...outsidersOf(storeOf(sheet.state), pods).map((one) =>
      /^[^*]+\/\*$/.test(one.name) ? { ...one, name: TEXT.namespace(one.name.slice(0, -2)) } : one,
    ),
    { ...STRANGER, name: TEXT.stranger },
    { key: INTERNET, name: TEXT.internet },
  ];
}

/** Whatever the policies allow, the internet has no direct way to a pod that nothing publishes. */
export function fromInternet({ state }: Sheet, pair: Pair, pod: Pod, name: string): Pair {
  const { metadata } = pod;
  const isPublished =
    hostPortsOf(pod) ||
    (storeOf(state).list('Service', metadata.namespace) as Service[]).some(
      (one) =>
        (/NodePort|LoadBalancer/.test(one.spec.type ?? '') || one.spec.externalIPs?.length) &&
        selectsLabels(one, metadata.labels),
    );
  if (isPublished || isBlocked(pair)) return pair;
  return { verdict: 'in', passage: { ...pair.passage, open: [] }, why: TEXT.why.unpublished(name) };
}
