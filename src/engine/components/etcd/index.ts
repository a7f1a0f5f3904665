import { part } from '../../kernel/parts.ts';
import type { ComponentDefinition } from '../../kernel/types.ts';
import { createEtcd, type EtcdConfig, type EtcdDisk, type EtcdState } from './state.ts';
import { peers, save, step } from './step.ts';
import { view } from './view.ts';

declare module '../../os/node/administration.ts' {
  interface Administration {
    /** Starts a member with the data in the directory that its flags name. */
    openData(config: EtcdConfig, disk: EtcdDisk | undefined, host: string): EtcdState;
  }
}

export const definition: ComponentDefinition<EtcdState, never, EtcdConfig> = {
  component: 'etcd',
  inPlace: true,
  create: (config, disk, host) =>
    config.data
      ? part('administration').openData(config, disk as EtcdDisk | undefined, host)
      : createEtcd(config, disk, host),
  step,
  // Peers send again what matters.
  datagrams: ['raft', 'hello', 'welcome', 'removed', 'forward'],
  save,
  peers,
  view,
};
