import { addressOfObject } from '../../../model/network/browser-addresses.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import { forwardsStore, openInBrowser } from '../../session/browser.ts';
import type { Choice } from './choice.ts';
import { asWorkload, type Subject } from './subject.ts';

/** For whatever a node port, a load balancer, an Ingress, a Gateway, a host port or a forwarded port leads to. */
export function browsing({ session, mirror, object, pod }: Subject): Choice[] {
  const labels = pod?.metadata.labels ?? asWorkload(object)?.spec.template?.metadata?.labels;
  const address = object && addressOfObject(storeOf(mirror), object, labels, forwardsStore(session).getState().pods);
  if (address === undefined) return [];
  return [
    {
      id: 'browse',
      label: TEXT.traffic.browse,
      line: `open ${address.replace(/^(?!https:)/, 'http://')}`,
      run: () => openInBrowser(session, address),
    },
  ];
}
