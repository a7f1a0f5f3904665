/** What each suggestion of free play does to the shop that the reader already has. */
import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import { mainUsers } from '../../../model/requests.ts';
import { METRICS_SERVER, scaler } from '../../../scene/close-ups/ideas/autoscaling/examples.ts';
import { CAREFUL, setImage } from '../../../scene/close-ups/ideas/rollout/examples.ts';
import type { Example } from '../../../scene/kit/scene.ts';
import { patch, remove, switchPower } from '../../../scene/kit/sheet/acts.ts';
import { apply, service, workload } from '../../../scene/kit/sheet/examples.ts';
import { needsPower, SHOP_OBJECTS, type Suggested } from './suggested.ts';

const [SHOP, SERVICE] = SHOP_OBJECTS;
const CUSTOMERS = { to: SERVICE, from: '*', perSecond: 4 } as const;
const CROWD_PER_SECOND = 30;
/** The shop needs so little CPU that only a small request lets a crowd exceed it. */
const RESOURCES = { requests: { cpu: '12m' } };

/** For a cluster that has none. It can be updated without a gap, and scaled by its CPU use. */
export const NEW_SHOP = apply(
  workload('shop', { replicas: 3, container: { ...CAREFUL, resources: RESOURCES } }),
  service('shop', { type: 'NodePort' }),
);

/** The last step is the act that the suggestion names, where the cluster allows it. */
export function stepsOnOwnShop(state: ClusterState, idea: Suggested['idea']): Example['steps'] {
  const users = mainUsers(state.users);
  const hasService = state.object(SERVICE) !== undefined;
  const cuts = state.faults.filter(({ fault }) => needsPower(idea) && fault.kind === 'node-power-off');
  const first: Example['steps'] = [
    ...cuts.map(({ id }) => ({ act: 'heal', id }) as const),
    ...(cuts.length > 0 ? [{ waitMs: 60_000 }] : []),
    ...(hasService && !users?.isAsking ? ([{ act: 'ask', users: CUSTOMERS }, { waitMs: 2_000 }] as const) : []),
  ];
  const { name, image = '', resources } = state.object<Deployment>(SHOP)?.spec.template.spec?.containers[0] ?? {};
  const [victim] = state
    .machineNames()
    .filter((node) => state.machine(node)?.powered && state.machine(node)?.role === 'worker')
    .flatMap((node) => state.podsOnNode(node).map((pod) => ({ node, pod })))
    .filter(({ pod }) => pod.startsWith('Pod/default/shop-') && !state.object<Pod>(pod)?.metadata.deletionTimestamp);
  if (idea === 'cluster') return [...first, ...(victim ? switchPower(state, victim.node) : [])];
  if (idea === 'replicas') return victim ? [...first, remove(victim.pod)] : first;
  if (idea === 'rollout')
    return image.startsWith('orrery/shop')
      ? [...first, setImage(image.endsWith(':1.1') ? '1.0' : '1.1', SHOP, name)]
      : first;
  const request = patch(SHOP, { spec: { template: { spec: { containers: [{ name, resources: RESOURCES }] } } } });
  const autoscaler = [
    METRICS_SERVER,
    ...(resources?.requests?.cpu || resources?.limits?.cpu ? [] : [request]),
    { waitMs: 70_000 },
    apply(scaler({ minReplicas: 3, behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } })),
    { waitMs: 20_000 },
  ];
  const crowd = { ...(users?.isAsking ? { ...users.spec, name: users.name } : CUSTOMERS), perSecond: CROWD_PER_SECOND };
  return [
    ...first,
    ...(state.keysOfKind('HorizontalPodAutoscaler').length > 0 ? [] : autoscaler),
    ...(hasService ? [{ act: 'ask', users: crowd } as const] : []),
  ];
}
