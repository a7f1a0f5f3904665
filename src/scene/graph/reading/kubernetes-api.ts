/** The card of the Kubernetes API, which names what the app's controllers work on. */

import { fieldsAt } from '../../../model/api/unvalidated.ts';
import { apiClientsAmong } from '../../../model/apps/api-clients.ts';
import { routesIn } from '../../../model/network/route-rules.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { WORDS } from '../text.ts';
import type { GraphBuilder } from './builder.ts';
import { proxyOf } from './route-proxies.ts';
import { fewNames } from './workloads.ts';

const MOST_NAMED = 6;
const MOST_CROSSING = 3;

export function addKubernetesApi(graph: GraphBuilder): void {
  // The arrow from a proxy to its routes says all that it does with the API.
  const proxies = routesIn(graph.store).map((route) => proxyOf(route, graph.map));
  const clients = apiClientsAmong(graph.store, graph.map.workloads).filter(
    ({ workload }) => !proxies.includes(workload),
  );
  if (clients.length === 0) return;
  const resources = clients.flatMap((one) => one.resources);
  const kinds = graph.store.list('CustomResourceDefinition').flatMap((one) => {
    const { group } = fieldsAt(one, 'spec');
    const { plural, kind } = fieldsAt(one, 'spec', 'names');
    return resources.some((each) => each.group === group && [plural, '*'].includes(each.name)) ? `${kind}` : [];
  });
  const others = resources.map(({ group, name }) => (name === '*' && /^\w/.test(group) ? `*.${group}` : name));
  const api = graph.add({
    id: 'kubernetes-api',
    type: 'api',
    name: WORDS.api.name,
    kind: kinds.length > 0 ? WORDS.api.custom : WORDS.api.granted,
    rows: [{ sign: 'text', name: fewNames(kinds.length > 0 ? kinds : others, MOST_NAMED), isList: true }],
  });
  const parts = clients.map(({ workload }) => graph.part(keyIn(workload)));
  const arrows = [...graph.arrows.values()];
  const joined = parts.filter((part) => arrows.some(({ from }) => from === part));
  // So many more lines would wind through the whole picture.
  const told = joined.length > MOST_CROSSING ? joined : [];
  for (const [i, part] of parts.entries())
    if (told.includes(part)) part.rows.push({ sign: 'text', name: WORDS.api.used });
    else graph.join(part, [api], 'guess', { source: { text: clients[i]?.account ?? '', in: 'env' } });
}
