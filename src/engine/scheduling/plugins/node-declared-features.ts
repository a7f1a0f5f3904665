import type { Node } from '../../../model/api/generated/types.ts';
import { nodeChanges } from '../events.ts';
import type { FilterStatus, Plugin } from '../framework.ts';

const REFUSED: FilterStatus = {
  plugin: 'NodeDeclaredFeatures',
  reasons: ["node(s) didn't match Pod's required features"],
  isResolvable: false,
};

/**
 * Keeps a pod off the nodes whose kubelets lack a feature that it needs. Restarting all containers is the only such
 * feature that is on by default.
 * Source: pkg/scheduler/framework/plugins/nodedeclaredfeatures/nodedeclaredfeatures.go
 */
export const nodeDeclaredFeatures = (): Plugin => ({
  name: 'NodeDeclaredFeatures',
  preFilter: ({ shape }) => (shape.restartsAllContainers ? undefined : 'skip'),
  filter: ({ shape, cache }, slot) =>
    shape.restartsAllContainers && !canRestartAll(cache.nodes[slot]!) ? REFUSED : undefined,
  hint: (event) =>
    event.type === 'nodeAdded' || (event.type === 'nodeUpdated' && nodeChanges(event.old, event.node).features),
});

const canRestartAll = ({ status }: Node): boolean =>
  status?.declaredFeatures?.includes('RestartAllContainersOnContainerExits') === true;
