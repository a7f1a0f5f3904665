/** Three families of tools add users and groups, and each refuses in its own words. */
import { Failure } from '../../../os/shell/failure.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import type { Io } from '../../../os/shell/world.ts';

type Kind = 'user' | 'group';

export interface Refusals {
  readonly notRoot: string;
  nameTaken(kind: Kind, name: string): Failure;
  idTaken(kind: Kind, id: string): Failure;
  noGroup(name: string): Failure;
}

/** Source: busybox loginutils/adduser.c and addgroup.c */
const BUSYBOX: Refusals = {
  notRoot: 'permission denied (are you root?)',
  nameTaken: (kind, name) => new Failure(`${kind} '${name}' in use`),
  idTaken: (kind, id) => new Failure(`${kind === 'user' ? 'uid' : 'gid'} '${id}' in use`),
  noGroup: (name) => new Failure(`unknown group ${name}`),
};

/** Source: /usr/sbin/adduser of Debian 12 */
const DEBIAN: Refusals = {
  notRoot: 'Only root may add a user or group to the system.',
  nameTaken: (kind, name) => new Failure(`The ${kind} \`${name}' already exists.`),
  idTaken: (kind, id) => new Failure(`The ${kind === 'user' ? `UID ${id}` : `GID \`${id}'`} is already in use.`),
  noGroup: (name) => new Failure(`The group \`${name}' does not exist.`),
};

/** Source: the messages in useradd and groupadd of Debian 12, and the exit values in useradd(8) */
const SHADOW: Refusals = {
  notRoot: 'Permission denied.',
  nameTaken: (kind, name) => new Failure(`${kind} '${name}' already exists`, 9),
  idTaken: (kind, id) => new Failure(kind === 'user' ? `UID ${id} is not unique` : `GID '${id}' already exists`, 4),
  noGroup: (name) => new Failure(`group '${name}' does not exist`, 6),
};

export function refusalsOf([program = '']: readonly string[], { world }: Io): Refusals {
  if (!baseName(program).startsWith('add')) return SHADOW;
  return world.isBusybox ? BUSYBOX : DEBIAN;
}
