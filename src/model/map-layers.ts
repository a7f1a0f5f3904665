/** What the map can show besides nodes, pods and workloads. Addresses, lessons and figures use these names. */
import { componentOf } from './address.ts';
import type { Beat } from './story.ts';

export const MAP_LAYERS = ['traffic', 'components', 'rules', 'capacity', 'storage'] as const;

export type MapLayer = (typeof MAP_LAYERS)[number];

/** Reads a list such as `traffic,rules`, which may be empty. Undefined if one of its names is not a layer. */
export function parseLayers(list: string): MapLayer[] | undefined {
  const names = new Set(list.split(/[\s,]+/).filter(Boolean));
  const layers = MAP_LAYERS.filter((layer) => names.has(layer));
  return layers.length === names.size ? layers : undefined;
}

/** The layers that were chosen, or else those that a story needs. More than three would crowd the map. */
export function shownLayers(
  chosen: string | undefined,
  steps: readonly Pick<Beat, 'actors' | 'objects'>[] = [],
): MapLayer[] {
  const own = chosen === undefined ? undefined : parseLayers(chosen);
  if (own !== undefined) return own;
  const acts = (...components: string[]): boolean =>
    steps.some(({ actors }) => actors.some((address) => components.includes(componentOf(address))));
  if (
    !acts('apiserver', 'etcd', 'controller-manager', 'cloud-controller-manager', 'scheduler', 'kubelet', 'kube-proxy')
  )
    return ['traffic'];
  if (steps.some(({ objects }) => objects[0]?.startsWith('PersistentVolume')))
    return ['traffic', 'components', 'storage'];
  if (acts('kube-proxy')) return ['traffic', 'components', 'rules'];
  return acts('scheduler') ? ['traffic', 'components', 'capacity'] : ['traffic', 'components'];
}
