/** Where on the map a close-up belongs. */

import type { ClusterState } from '../../model/state/cluster-state.ts';
import { type IdeaName, parseViewAddress } from '../../model/view-addresses.ts';
import { Apps } from '../kit/apps.ts';
import type { Rect } from '../kit/geometry.ts';
import type { Box, Scene } from '../kit/scene.ts';
import { keyIn } from '../kit/sheet/frame.ts';

/** These look inside one of their subject's pods. */
const INSIDE_A_POD: readonly string[] = [
  'pod',
  'config',
  'storage',
  'probes',
  'limits',
  'shutdown',
] satisfies IdeaName[];

/** The ids of what an idea explains whatever its subject is, or when it has none. */
const ALWAYS: Readonly<Partial<Record<IdeaName, RegExp>>> = {
  capacity: /^workers$/,
  placement: /^workers$/,
  quorum: /^etcd/,
  rules: /^rules\//,
};
const USUALLY: Readonly<Partial<Record<IdeaName, RegExp>>> = {
  request: /^Service\//,
  labels: /^Service\//,
  entrances: /^Service\//,
  routes: /^entrance\//,
  namespaces: /^Namespace\//,
  jobs: /^ground\/(Cron)?Job\//,
  access: /^apiserver$/,
};

/** What the map does not draw belongs to the nodes as a whole. */
export function placeOf(address: string, { boxes }: Scene, state: ClusterState): Rect | undefined {
  const { view, names = [] } = parseViewAddress(address) ?? {};
  const idea = (view === 'idea/NAME' ? names[0] : '') as IdeaName;
  const subject = keyIn(state, view === 'idea/NAME' ? (names[1] ?? '') : address);
  const [pod] = INSIDE_A_POD.includes(idea) ? (new Apps(state).of(subject)?.pods ?? []) : [];
  const tests: readonly ((box: Box) => unknown)[] = [
    ({ id }) => ALWAYS[idea]?.test(id),
    ({ pods }) => pod && pods?.includes(`Pod/${pod.metadata.namespace}/${pod.metadata.name}`),
    ({ id }) => id === `ground/${subject}`,
    ({ id }) => id === subject || id === `target/${subject}`,
    ({ selects }) => selects?.type === 'object' && selects.key === subject,
    ({ id }) => USUALLY[idea]?.test(id.replace(/^target\//, '')),
    ({ id }) => id === 'workers',
  ];
  return tests.map((test) => boxes.find(test)).find(Boolean);
}
