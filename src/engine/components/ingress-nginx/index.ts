import type { ComponentDefinition } from '../../kernel/types.ts';
import { createIngressNginx, type IngressNginxConfig, type IngressNginxState } from './state.ts';
import { step, view } from './step.ts';

export const definition: ComponentDefinition<IngressNginxState, never, IngressNginxConfig> = {
  component: 'ingress-nginx',
  create: createIngressNginx,
  step: step as never,
  peers: (state) => [state.client.server],
  view,
};
