import type { IdeaName } from '../../../model/view-addresses.ts';

export interface Suggested {
  readonly idea: IdeaName;
  readonly example: string;
  readonly glyph: string;
  /** The keys of the objects that the example applies, if more than the shop's. A cluster with the first needs no setting up. */
  readonly objects?: readonly string[];
}

export const SHOP_OBJECTS = ['Deployment/default/shop', 'Service/default/shop'] as const;

/** The shop on its nodes, with its customers. */
export const SHOP = { idea: 'cluster', example: 'nodes', glyph: 'unplug' } as const;

/** The same cluster with more and more of its parts. */
export const LEVELS = {
  shop: { view: 'idea/cluster', parts: 'workers users' },
  parts: { view: 'idea/cluster', parts: 'workers users kubectl controller-manager scheduler kubelet' },
  all: { view: 'machines', parts: undefined },
} as const;

/** What free play suggests: a picture, and the name of the example that it starts with. */
export const SUGGESTED = [
  SHOP,
  { idea: 'replicas', example: 'deployment', glyph: 'layers' },
  { idea: 'rollout', example: 'careful', glyph: 'refreshCw' },
  {
    idea: 'autoscaling',
    example: 'rush',
    glyph: 'chartColumn',
    objects: ['HorizontalPodAutoscaler/default/shop', 'ConfigMap/default/orrery-images', ...SHOP_OBJECTS],
  },
] as const satisfies readonly Suggested[];
