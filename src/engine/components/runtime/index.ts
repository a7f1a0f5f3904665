import type { ComponentDefinition } from '../../kernel/types.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { logComponentLine } from './logs.ts';
import { type ContainerdDisk, createContainerd, saveContainerd } from './saved-state.ts';
import { tellFollowers } from './sessions.ts';
import { resume } from './shortcuts/steady-probes.ts';
import type { ContainerdBody, ContainerdState } from './state.ts';
import { step, view } from './step.ts';

export const definition: ComponentDefinition<ContainerdState, ContainerdBody, MachineConfig> = {
  component: 'containerd',
  inPlace: true,
  create: (config, disk) => createContainerd(config, disk as ContainerdDisk | undefined),
  step,
  output: (state, id, line, at) => {
    logComponentLine(state, id, at, line);
    return tellFollowers(state);
  },
  ending: (state, now) => void resume(state, undefined, now),
  save: saveContainerd,
  peers: (state) => (state.subscriber === '' ? [] : [state.subscriber]),
  view,
};
