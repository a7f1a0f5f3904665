import type { IdeaName } from '../../../model/view-addresses.ts';

/** What free play suggests: a picture, and the name of the example that it starts with. */
export const SUGGESTED = [
  { idea: 'replicas', example: 'deployment', glyph: 'layers' },
  { idea: 'cluster', example: 'nodes', glyph: 'unplug' },
  { idea: 'rollout', example: 'careful', glyph: 'refreshCw' },
  { idea: 'autoscaling', example: 'rush', glyph: 'chartColumn' },
] as const satisfies readonly { idea: IdeaName; example: string; glyph: string }[];
