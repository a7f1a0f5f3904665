import { filesOf } from '../../../components/runtime/files.ts';
import type { Container } from '../../../components/runtime/state.ts';
import type { ContainerConfig } from '../../../os/cri/messages.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { Daemon } from './state.ts';

/** For `--user NAME|UID[:GROUP|GID]`, by the container's own /etc/passwd and /etc/group. Source: moby/sys user/user.go */
export function asUser(daemon: Daemon, row: Container, user: string): ContainerConfig {
  const files = filesOf(daemon.state.runtime, row);
  const find = (path: string, wanted: string): string[] | undefined =>
    (files.readFile(path) ?? '')
      .split('\n')
      .map((line) => line.split(':'))
      .find(([name, , id]) => id !== undefined && (name === wanted || id === wanted));
  const [name = '', group = ''] = user.split(':');
  const account = find('/etc/passwd', name || '0');
  const uid = /^\d*$/.test(name) || name === 'root' ? Number(name) || 0 : account?.[2];
  const gid = group === '' ? (account?.[3] ?? 0) : /^\d+$/.test(group) ? group : find('/etc/group', group)?.[2];
  if (uid === undefined && files.mayHave('/etc/passwd')) throw new NotModelled(`the user ${name} of this image`);
  if (uid === undefined) throw new Failure(`unable to find user ${name}: no matching entries in passwd file`);
  if (gid === undefined) throw new Failure(`unable to find group ${group}: no matching entries in group file`);
  const { envs, security } = row.config;
  const home =
    account?.[5] === undefined || envs.some(({ key }) => key === 'HOME') ? [] : [{ key: 'HOME', value: account[5] }];
  return { ...row.config, envs: [...envs, ...home], security: { ...security, uid: Number(uid), gid: Number(gid) } };
}
