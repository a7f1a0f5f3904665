import type { MetricsServerView } from '../../../model/views/addons.ts';
import type { ComponentDefinition } from '../../kernel/types.ts';
import { createMetricsServer, type MetricsServerConfig, type MetricsServerState } from './state.ts';
import { step } from './step.ts';

export const definition: ComponentDefinition<MetricsServerState, never, MetricsServerConfig> = {
  component: 'metrics-server',
  create: createMetricsServer,
  step,
  peers: ({ client }) => [client.server],
  view: ({ nodes, round }): MetricsServerView => ({ nodes: nodes.size, rounds: round }),
};
