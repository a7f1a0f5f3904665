import { addressOfObject } from '../../../model/network/browser-addresses.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import { openInBrowser } from '../../session/browser.ts';
import type { Choice } from './choice.ts';
import type { Subject } from './subject.ts';

/** For whatever a node port, a load balancer, an Ingress or a Gateway leads to. */
export function browsing({ session, mirror, object, workload, pod }: Subject): Choice[] {
  const labels = pod?.metadata.labels ?? workload?.spec.template?.metadata?.labels;
  const address = object && addressOfObject(storeOf(mirror), object, labels);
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
