/** The command that does the same as an act. The cluster records it, and the page shows it. */
import type { ObjectRef } from '../api/object.ts';
import { sh } from '../text/shell-word.ts';
import type { Act, EtcdCommand } from './act.ts';

/** Undefined when no command does the same. */
export function commandLineOf(act: Act): string | undefined {
  switch (act.act) {
    case 'apply': {
      const flags = [...(act.namespace ? ['-n', act.namespace] : []), ...(act.isServerSide ? ['--server-side'] : [])];
      return act.line ?? sh`kubectl apply -f ${act.path ?? act.title ?? '-'} ${flags}`;
    }
    case 'delete':
      return sh`kubectl delete ${targetOf(act.ref)} ${graceFlagOf(act.gracePeriodSeconds)}`;
    case 'scale':
      return sh`kubectl scale ${targetOf(act.ref)} --replicas=${act.replicas}`;
    case 'patch':
      return act.line;
    case 'cordon':
      return sh`kubectl ${act.unschedulable ? 'cordon' : 'uncordon'} ${act.node}`;
    case 'drain':
      return sh`kubectl drain ${act.node} --ignore-daemonsets --delete-emptydir-data`;
    case 'etcd':
      return etcdctlLine(act.command);
    case 'type':
      return act.text.split('\n')[0];
    default:
      return undefined;
  }
}

/** The commands of these acts in one line, which is empty if none of them has one. */
export const commandLineOfAll = (acts: readonly Act[]): string =>
  acts.flatMap((act) => commandLineOf(act) ?? []).join(' && ');

export function etcdctlLine({ do: what, member, learner }: EtcdCommand): string {
  if (what === 'lead') return sh`etcdctl move-leader ${member || []}`;
  return sh`etcdctl member ${what} ${member || []} ${what === 'add' && learner ? '--learner' : []}`;
}

export function patchLine(ref: ObjectRef, type: 'merge' | 'strategic' | 'json', patch: object): string {
  const flag = type === 'strategic' ? [] : `--type=${type}`;
  return sh`kubectl patch ${targetOf(ref)} ${flag} -p ${JSON.stringify(patch)}`;
}

/** The words that name an object, for `sh`: `deployment/shop`, `-n` and `prod`. */
export const targetOf = ({ kind, namespace, name }: ObjectRef): string[] => [
  `${kind.toLowerCase()}/${name}`,
  ...namespaceFlagOf(namespace),
];

export const namespaceFlagOf = (namespace: string | null | undefined): string[] =>
  namespace && namespace !== 'default' ? ['-n', namespace] : [];

function graceFlagOf(seconds: number | undefined): string[] {
  if (seconds === undefined) return [];
  return [seconds === 0 ? '--force' : `--grace-period=${seconds}`];
}
