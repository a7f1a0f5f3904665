/** The card of the Kubernetes API, which names what the app's controllers work on. */
import { fieldsAt } from '../../model/dump/dumped.ts';
import { apiClientsAmong } from '../api-clients.ts';
import { keyOfObject } from '../apps.ts';
import type { GraphBuilder } from './builder.ts';
import { WORDS } from './text.ts';
import { fewNames } from './workloads.ts';

const MOST_NAMED = 12;

export function addKubernetesApi(graph: GraphBuilder): void {
  const clients = apiClientsAmong(graph.store, graph.map.workloads);
  if (clients.length === 0) return;
  const resources = clients.flatMap((one) => one.resources);
  const kinds = graph.store.list('CustomResourceDefinition').flatMap((one) => {
    const [{ group }, { plural, kind }] = [fieldsAt(one, 'spec'), fieldsAt(one, 'spec', 'names')];
    return resources.some((each) => each.group === group && [plural, '*'].includes(each.name)) ? `${kind}` : [];
  });
  const others = resources.map(({ group, name }) => (name === '*' && /^\w/.test(group) ? `*.${group}` : name));
  const api = graph.add({
    ...{ id: 'kubernetes-api', type: 'api', name: WORDS.api.name },
    kind: kinds.length > 0 ? WORDS.api.custom : WORDS.api.granted,
    rows: [{ sign: 'text', name: fewNames(kinds.length > 0 ? kinds : others, MOST_NAMED), isList: true }],
  });
  for (const { workload } of clients) graph.join(graph.part(keyOfObject(workload)), [api], 'guess');
}
