import type { ComponentDefinition } from '../../kernel/types.ts';
import type { CloudConfig } from './messages.ts';
import { type CloudState, createCloud } from './state.ts';
import { step } from './step.ts';
import { view } from './view.ts';

export const definition: ComponentDefinition<CloudState, never, CloudConfig> = {
  component: 'cloud',
  create: createCloud,
  step,
  datagrams: ['healthChecked'],
  save: (state) => state,
  view,
};
