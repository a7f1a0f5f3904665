import { freeze } from 'immer';
import type { SystemView } from '../../../model/views/node.ts';
import type { ComponentDefinition } from '../../kernel/types.ts';
import { endpointsIn } from '../../os/network/packet-filter.ts';
import { newRoutes, routeText } from '../../os/network/routes.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { type MachineState, newCounters, newRecent } from './state.ts';
import { step } from './step.ts';

export const definition: ComponentDefinition<MachineState, never, MachineConfig> = {
  component: 'machine',
  inPlace: true,
  create: (config) => ({
    // The kubelet and containerd get it too, and moments share only what is frozen.
    config: freeze(config, true),
    booted: false,
    agentsStarted: false,
    services: { containerd: 'inactive', kubelet: 'inactive' },
    packetFilter: null,
    packetFilterAt: 0,
    routes: newRoutes(),
    recent: newRecent(),
    counters: newCounters(),
  }),
  step,
  view: ({ booted, services, packetFilter, packetFilterAt, editedRules, routes, config }): SystemView => ({
    booted,
    services: { ...services },
    packetFilterAt,
    ...(packetFilter && { endpoints: endpointsIn(packetFilter, editedRules?.lost) }),
    ...(routes.size > 0 && { routes: [...routes.values()].map(routeText).sort() }),
    boots: config.boots ?? 1,
  }),
};
