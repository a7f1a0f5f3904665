/** What the map can show besides nodes, pods and workloads. Addresses, lessons and figures use these names. */

import { componentOf } from './machines/address.ts';
import { type Beat, involvedIn } from './protocol/story.ts';
import { showsPart } from './shown-parts.ts';

export const MAP_LAYERS = ['traffic', 'components', 'rules', 'capacity', 'storage'] as const;

export type MapLayer = (typeof MAP_LAYERS)[number];

/** Reads a list such as `traffic,rules`, which may be empty. Undefined if one of its names is not a layer. */
export function parseLayers(list: string): MapLayer[] | undefined {
  const names = new Set(list.split(/[\s,]+/).filter(Boolean));
  const layers = MAP_LAYERS.filter((layer) => names.has(layer));
  return layers.length === names.size ? layers : undefined;
}

/** What can decide on the layers. The first that is given does. */
export interface LayerSources {
  readonly chosen?: string;
  /** A lesson's `show`. */
  readonly only?: readonly string[];
  /** `machines` is the map with the whole architecture. */
  readonly view?: string;
  /** A steady map opens with the whole architecture at either address, and no story changes that. */
  readonly isSteady?: boolean;
  readonly story?: readonly Pick<Beat, 'actors' | 'followers' | 'objects'>[];
}

export function shownLayers({ chosen, only, view, isSteady, story = [] }: LayerSources): MapLayer[] {
  const own = chosen === undefined ? undefined : parseLayers(chosen);
  if (own !== undefined) return own;
  if (only !== undefined) return MAP_LAYERS.filter((layer) => PARTS[layer]?.some((part) => showsPart(only, part)));
  if (view === 'fleet') return ['traffic', 'components'];
  return view === 'machines' || isSteady ? ['traffic', 'components', 'rules'] : layersFor(story);
}

const PARTS: Readonly<Partial<Record<MapLayer, readonly string[]>>> = {
  traffic: ['users', 'services'],
  components: ['apiserver', 'kubelet', 'containerd', 'cni', 'kube-proxy'],
  rules: ['kube-proxy'],
};

const COMPONENTS = [
  'apiserver',
  'etcd',
  'controller-manager',
  'cloud-controller-manager',
  'scheduler',
  'kubelet',
  'kube-proxy',
];

/** More than three layers would crowd the map. */
function layersFor(story: NonNullable<LayerSources['story']>): MapLayer[] {
  const actors = new Set(story.flatMap(involvedIn).map(componentOf));
  if (!COMPONENTS.some((component) => actors.has(component))) return ['traffic'];
  if (story.some(({ objects }) => objects[0]?.startsWith('PersistentVolume')))
    return ['traffic', 'components', 'storage'];
  if (actors.has('kube-proxy')) return ['traffic', 'components', 'rules'];
  return actors.has('scheduler') ? ['traffic', 'components', 'capacity'] : ['traffic', 'components'];
}
