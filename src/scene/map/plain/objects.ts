/** With the part `objects`, the plain map has all that belongs to an app. It still says nothing of their faults. */

import type { Service } from '../../../model/api/generated/types.ts';
import { isAddOn } from '../../../model/apps/add-ons.ts';
import { isGateway } from '../../../model/network/gateways.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import type { ClusterState } from '../../../model/protocol/cluster-state.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { affecting, type Chip, chipOf, otherObjects } from '../contents/chips.ts';
import { type Entrance, entrancesOf } from '../contents/entrances.ts';
import { type Contents, shelfOf } from '../contents/index.ts';
import type { Row } from '../contents/rows.ts';

/** Add-ons are left out, and a pod that comes for a visit does not push the apps down. */
export function ownRows(rows: readonly Row[]): Row[] {
  const own = rows.filter(({ object }) => !isAddOn(object) && !isGateway(object));
  return [...own.filter(({ type }) => type === 'owner'), ...own.filter(({ type }) => type !== 'owner')];
}

/** Add-ons bring these along, so they are drawn only on a row that they affect. */
const OF_THE_CLUSTER = /^(ClusterRole|ClusterRoleBinding|IngressClass|GatewayClass|APIService|Namespace)\/|\.k8s\.io$/;

export function withObjects({ state, apps }: Sheet, contents: Contents): Contents {
  const entrances = entrancesOf(state)
    .filter((one) => state.object(one.service) && !isNodePort(state, one))
    .map(({ problem, ...entrance }) => entrance);
  const others = otherObjects(state).filter(
    (one) => one.kind !== 'Service' && !isSystemKey(keyIn(one)) && !entrances.some(({ key }) => key === keyIn(one)),
  );
  const listed = new Set(others.map(keyIn));
  const rows = contents.rows.map((row) => ({
    ...row,
    bars: row.bars.map((bar) => ({ ...bar, entrances: entrances.filter(({ service }) => service === bar.id) })),
    chips: (row.hasHeading ? [`Namespace//${row.namespace}`, ...affecting(state, row, others)] : [])
      .filter((key) => listed.has(key))
      .map((key) => silent(chipOf(state, key))),
  }));
  const ofAddOns = apps.all.filter(({ object }) => isAddOn(object)).map(({ object }) => object.metadata.namespace);
  const own = others.filter(({ metadata: { namespace } }) => namespace === 'default' || !ofAddOns.includes(namespace));
  const shelf = shelfOf(state, own, rows).filter(({ key }) => !OF_THE_CLUSTER.test(key));
  return { ...contents, layers: new Set(['storage']), rows, shelf: shelf.map(silent) };
}

/** The customers' pipe stands for it. */
const isNodePort = (state: ClusterState, { key, service }: Entrance): boolean =>
  key === service && state.object<Service>(service)?.spec.type === 'NodePort';

const silent = ({ status, ...chip }: Chip): Chip => ({ ...chip, isBad: false });
