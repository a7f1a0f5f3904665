import type { ComponentDefinition } from '../../kernel/types.ts';
import { type CoreDnsConfig, type CoreDnsState, createCoreDns } from './state.ts';
import { step, view } from './step.ts';

export const definition: ComponentDefinition<CoreDnsState, never, CoreDnsConfig> = {
  component: 'coredns',
  create: createCoreDns,
  step: step as never,
  // Every look-up counts in its state, and drafts for that took 4 % of an answer on Online Boutique.
  inPlace: true,
  peers: (state) => [state.client.server],
  view,
};
