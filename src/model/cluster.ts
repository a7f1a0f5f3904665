/** The types that describe a cluster, under one import. The package exports all of them, so none may be removed. */

export type { Status } from './api/generated/types.ts';
export type { ObjectRef } from './api/object.ts';
export type * from './network/node-rules.ts';
export type { ApplyResult, EtcdCommand } from './protocol/act.ts';
export type * from './protocol/causes.ts';
export type * from './protocol/terminal.ts';
export type * from './state/faults.ts';
export type * from './state/frame.ts';
export type * from './state/options.ts';
export type { BalancerView, CloudView } from './views/cloud.ts';
export type { ComponentName, ComponentView, ComponentViews, RunningComponent } from './views/components.ts';
export type { Match, Packet } from './views/packet.ts';
export type * from './views/users.ts';
