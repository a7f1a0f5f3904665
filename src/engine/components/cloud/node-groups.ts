/** Groups of alike machines, which the cloud makes larger or smaller on request. */

import type { Instance, NodeGroup } from '../../../model/views/cloud.ts';
import { CLOUD, publicAddressOf } from '../../api/client/cloud-api.ts';
import { type Effect, send, timer } from '../../kernel/types.ts';
import type { GroupConfig } from './messages.ts';
import { type CloudState, instanceOf, type KnownTrouble, troublesOf } from './state.ts';

/** From the order until a machine is switched on. It is an assumption: real clouds take one to a few minutes. */
const LAUNCH_MS = 60_000;
export const LAUNCH_TIMER = 'launch/';

/** A machine that was destroyed is not replaced, and no longer counts. */
export const machinesOf = (state: CloudState, { machines }: GroupConfig): string[] =>
  machines.filter((name) => instanceOf(state, name)?.state !== 'gone');

export const listGroups = (state: CloudState): NodeGroup[] =>
  [...state.groups.values()].map((group) => ({
    name: group.name,
    machines: machinesOf(state, group),
    template: group.template,
  }));

/** No machine is launched in a zone that is down. */
export const outageOfGroup = (state: CloudState, { model }: GroupConfig): KnownTrouble | undefined =>
  troublesOf(state, 'stopped').find(({ zone }) => zone === state.instances.get(model)?.zone);

export function orderMachines(state: CloudState, group: GroupConfig, count: number): void {
  const taken = new Set([...state.instances.keys(), ...state.launches.keys()]);
  const names: string[] = [];
  for (let number = 2; names.length < count; number++)
    if (!taken.has(`kind-worker${number}`)) names.push(`kind-worker${number}`);
  for (const name of names) state.launches.set(name, { group: group.name, isPlanned: false });
  state.groups.set(group.name, { ...group, machines: [...group.machines, ...names] });
}

/** Sets a timer for each machine that was ordered and has none. After a restart, `isAnew` says that all timers are lost. */
export function planLaunches({ launches }: CloudState, isAnew = false): Effect[] {
  return [...launches.entries()].flatMap(([name, launch]) => {
    if (launch.isPlanned && !isAnew) return [];
    launches.set(name, { ...launch, isPlanned: true });
    return [timer(`${LAUNCH_TIMER}${name}`, LAUNCH_MS, { periodic: false })];
  });
}

export function launch(state: CloudState, name: string): Effect[] {
  const group = state.groups.get(state.launches.get(name)?.group ?? '');
  if (group === undefined) return [];
  if (outageOfGroup(state, group)) return [timer(`${LAUNCH_TIMER}${name}`, LAUNCH_MS, { periodic: true })];
  state.launches.delete(name);
  const { type, region, zone } = state.instances.get(group.model) as Instance;
  const index = state.instances.size;
  // The machines that a cluster begins with have the lower half of this network.
  const privateIP = `172.18.${128 + (index >> 7)}.${(index & 127) + 2}`;
  state.instances.set(name, { name, type, region, zone, privateIP, ...publicAddressOf(index), state: 'running' });
  const instance = { name, launched: { model: group.model, privateIP } };
  return [
    send(CLOUD, { type: 'machineNews', fact: { say: 'machine-launched', node: name }, instance }, { periodic: false }),
  ];
}

/** Takes a machine out of its group, and ends it if it has been launched. */
export function terminate(state: CloudState, name: string): void {
  for (const group of state.groups.by('machine', name))
    state.groups.set(group.name, { ...group, machines: group.machines.filter((other) => other !== name) });
  state.launches.delete(name);
  const instance = state.instances.get(name);
  if (instance) state.instances.set(name, { ...instance, state: 'gone' });
}

export const newsOfTermination = (name: string): Effect =>
  send(CLOUD, { type: 'machineNews', fact: { say: 'machine-terminated', node: name }, instance: { name } });
