import type { ComponentDefinition } from '../../kernel/types.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';
import { createIngressNginx, type IngressNginxState } from './state.ts';
import { step, view } from './step.ts';

export const definition: ComponentDefinition<IngressNginxState, never, AddOnConfig> = {
  component: 'ingress-nginx',
  create: createIngressNginx,
  step: step as never,
  peers: (state) => [state.client.server],
  view,
};
