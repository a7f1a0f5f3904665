import type { ComponentView } from '../../model/cluster.ts';
import { viewOf } from '../../model/views/components.ts';
import type { NodeVerdict } from '../../words/cloud-facts.ts';

/** Why Cluster Autoscaler keeps or removes a node. It is undefined if that does not run, or does not look after the node. */
export const verdictOnNode = (autoscaler: ComponentView | undefined, node: string): NodeVerdict | undefined =>
  viewOf(autoscaler, 'cluster-autoscaler')?.controllers[0]?.verdicts?.[node];
