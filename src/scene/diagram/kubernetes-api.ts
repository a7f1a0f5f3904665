/** The card of the Kubernetes API, which names what the app's controllers work on. */

import { apiClientsAmong } from '../../model/api-clients.ts';
import { fieldsAt } from '../../model/dump/dumped.ts';
import { keyIn } from '../../model/keys.ts';
import type { GraphBuilder } from './builder.ts';
import { WORDS } from './text.ts';
import { fewNames } from './workloads.ts';

const [MOST_NAMED, MOST_CROSSING] = [12, 3];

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
  const parts = clients.map(({ workload }) => graph.part(keyIn(workload)));
  const arrows = [...graph.arrows.values()];
  const joined = parts.filter((part) => arrows.some(({ from }) => from === part));
  // So many more lines would wind through the whole picture.
  const told = joined.length > MOST_CROSSING ? joined.filter(({ name }) => !/controller|operator/.test(name)) : [];
  for (const part of parts)
    if (told.includes(part)) part.rows.push({ sign: 'text', name: WORDS.api.used });
    else graph.join(part, [api], 'guess');
}
