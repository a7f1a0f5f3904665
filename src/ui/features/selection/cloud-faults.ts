import type { CloudView, Fault } from '../../../model/cluster.ts';
import type { Selection } from '../../../model/state/selection.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';
import type { CloudFaultName } from '../../../words/cloud-facts.ts';
import { faultWords } from '../../../words/first-words.ts';
import { CLOUD } from '../../session/cloud.ts';
import { selectedNode } from '../../session/view.ts';
import type { Offer } from './choice.ts';
import type { Subject } from './subject.ts';

/** What a fault is done to when this is selected; undefined when it does not fit. */
type Aim = (selected: Selection | null, cloud: CloudView, mirror: Mirror) => Pick<Fault, 'target'> | undefined;

const atCloud: Aim = (selected) => (selected?.type === 'component' && selected.address === CLOUD ? {} : undefined);

const atMachine: Aim = (selected, _cloud, mirror) => {
  const target = selectedNode(selected);
  return mirror.machine(target ?? '')?.powered ? { target } : undefined;
};

const atBalancer: Aim = (selected, cloud, mirror) => {
  const meant = cloud.balancers.find(
    ({ service, phase }) =>
      phase === 'active' &&
      (selected?.type === 'object' ? selected.key === `Service/${service}` : atCloud(selected, cloud, mirror)),
  );
  return meant && { target: meant.service };
};

const AIMS: Readonly<Record<CloudFaultName, Aim>> = {
  'cloud-vm-gone': atMachine,
  'cloud-route-gone': atMachine,
  'cloud-api-error': atCloud,
  'cloud-api-slow': atCloud,
  'cloud-quota': atCloud,
  'cloud-lb-stop': atBalancer,
};

/** What one click breaks in a cloud. */
export function cloudFaults({ mirror, selection }: Subject): Offer[] {
  const cloud = viewOf(mirror.component(CLOUD), 'cloud');
  if (cloud === undefined) return [];
  return Object.entries(AIMS).flatMap(([kind, aim]): Offer[] => {
    const aimed = aim(selection, cloud, mirror);
    const isBroken = mirror.faults.some(({ fault }) => fault.kind === kind && fault.target === aimed?.target);
    if (aimed === undefined || isBroken) return [];
    return [
      { id: kind, label: faultWords(kind).title, isDanger: true, acts: [{ act: 'inject', fault: { kind, ...aimed } }] },
    ];
  });
}
