import type { IdeaName } from '../../../model/view-addresses.ts';

export interface Suggested {
  readonly idea: IdeaName;
  readonly example: string;
  readonly glyph: string;
  /** Beyond those of the example. */
  readonly choices?: Readonly<Record<string, string>>;
}

/** A dead node would hold up these, and its failed requests would be taken for theirs. */
export const needsPower = (idea: IdeaName): boolean => idea === 'rollout' || idea === 'autoscaling';

export const SHOP_OBJECTS = ['Deployment/default/shop', 'Service/default/shop'] as const;

/** The shop on its nodes, with its customers. */
export const SHOP = { idea: 'cluster', example: 'nodes', glyph: 'unplug' } as const;

/** The same cluster with more and more of its parts. */
export const LEVELS = {
  shop: { view: 'idea/cluster', parts: 'workers users' },
  parts: { view: 'idea/cluster', parts: 'workers users kubectl controller-manager scheduler kubelet' },
  all: { view: 'machines', parts: undefined },
} as const;

/** What free play suggests: a picture, and the name of the example whose choices it takes. */
export const SUGGESTED = [
  SHOP,
  { idea: 'replicas', example: 'deployment', glyph: 'layers', choices: { shop: 'small' } },
  { idea: 'rollout', example: 'careful', glyph: 'refreshCw', choices: { shop: 'small' } },
  { idea: 'autoscaling', example: 'rush', glyph: 'chartColumn', choices: { detail: 'simple' } },
] as const satisfies readonly Suggested[];
