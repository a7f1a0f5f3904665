/** The types that describe a cluster, under one import. The package exports all of them, so none may be removed. */

export type { ApplyResult, EtcdCommand } from './act.ts';
export type { Status } from './api/generated/types.ts';
export type { ObjectRef } from './api/object.ts';
export type * from './causes.ts';
export type * from './faults.ts';
export type * from './frame.ts';
export type * from './node-rules.ts';
export type * from './options.ts';
export type { Match, Packet } from './packet.ts';
export type * from './terminal.ts';
export type { BalancerView, CloudView } from './views/cloud.ts';
export type { ComponentName, ComponentView, ComponentViews, RunningComponent } from './views/components.ts';
export type * from './views/users.ts';
