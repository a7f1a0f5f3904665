/** What a step's words say, beside what the scene that is shown with it draws. */

import { shownWith } from '../../engine/cluster.ts';
import type { SimulatedCluster } from '../../engine/index.ts';
import { wordsOf } from '../../engine/testing/stories.ts';
import type { Claim } from '../../engine/testing/story-agreement.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { Beat } from '../../model/protocol/story.ts';
import type { Box, Scene } from '../../scene/kit/scene.ts';

const isIn = (pod: Box, card: Box): boolean =>
  pod.x >= card.x && pod.x < card.x + card.width && pod.y >= card.y && pod.y < card.y + card.height;

export function claimsOnScene(beat: Beat, cluster: SimulatedCluster, view: string, { boxes }: Scene): Claim[] {
  const { fact, objects } = beat;
  const objectAt = (key: string): Pod | undefined => {
    const { kind, namespace, name } = splitKey(key);
    return shownWith(cluster, beat).get(kind, namespace || null, name) as Pod | undefined;
  };
  // On the map, one box may count several pods.
  const drawn = boxes
    .flatMap((box) => box.pods?.filter((key) => key.startsWith('Pod/default/')).map((id) => ({ ...box, id })) ?? box)
    .filter(({ id }) => /^Pod\/[^#]+$/.test(id));
  const own = drawn.filter(({ id }) => objects.includes(id));
  const nodes = view === 'apps' ? [] : boxes.filter(({ id }) => /^(tray\/)?node\/[^/]+$/.test(id));
  const nodeUnder = (pod: Box): string | undefined =>
    nodes
      .find((node) => isIn(pod, node))
      ?.id.split('/')
      .at(-1);
  const hasTray = (node: string): boolean => nodes.some(({ id }) => id.endsWith(`/${node}`));
  const claims: Claim[] = [];
  const claim = (what: string, said: unknown, found: unknown): void =>
    void claims.push([`${what} in ${view}: ${said}`, `${what} in ${view}: ${found}`]);

  // The scene is of this very state of the cluster.
  for (const pod of drawn) {
    const object = objectAt(pod.id);
    claim(`${pod.id} exists`, true, object !== undefined);
    const isFolded = view === 'map' && object?.spec.nodeName !== undefined && !hasTray(object.spec.nodeName);
    if (view !== 'apps' && !isFolded) claim(`the node of ${pod.id}`, object?.spec.nodeName, nodeUnder(pod));
  }

  // It draws what the step is about.
  const kinds = view === 'apps' ? /^(Pod|Deployment|StatefulSet|DaemonSet|Service)\/default\// : /^Pod\/default\//;
  for (const key of objects.filter((one) => kinds.test(one))) {
    const object = objectAt(key);
    const isDrawn = [...boxes, ...drawn].some(
      ({ id, selects }) => id === key || (selects?.type === 'object' && selects.key === key),
    );
    if (object) claim(`${key} is drawn`, true, isDrawn);
  }

  const words = wordsOf(beat);
  if (fact.say === 'pods-gone') claim('pods that are gone', 0, own.length);
  if (words.includes('only an object in etcd')) claim('pods on nodes', 0, own.filter(nodeUnder).length);
  if (fact.say === 'pods-placed' && view !== 'apps')
    for (const { node, pods } of fact.nodes.filter((one) => view !== 'map' || hasTray(one.node)))
      claim(`pods on ${node}`, pods, own.filter((pod) => nodeUnder(pod) === node).length);
  if (view !== 'machines') return claims;
  const withoutNode = own.filter((pod) => nodeUnder(pod) === undefined).length;
  if (fact.say === 'pods-made') claim('waiting pods', fact.pods - fact.placed, withoutNode);
  if (fact.say === 'pods-unplaced') claim('waiting pods', fact.pods, withoutNode);
  return claims;
}
