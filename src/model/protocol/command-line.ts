/** The command that does the same as an act. The cluster records it, and the page shows it. */
import type { ObjectRef } from '../api/object.ts';
import type { Act, EtcdCommand } from './act.ts';

/** Undefined when no command does the same. */
export function commandLineOf(act: Act): string | undefined {
  switch (act.act) {
    case 'apply': {
      const namespace = act.namespace ? ` -n ${act.namespace}` : '';
      return `kubectl apply -f ${act.title ?? '-'}${namespace}${act.isServerSide ? ' --server-side' : ''}`;
    }
    case 'delete':
      return `kubectl delete ${targetOf(act.ref)}${graceFlagOf(act.gracePeriodSeconds)}`;
    case 'scale':
      return `kubectl scale ${targetOf(act.ref)} --replicas=${act.replicas}`;
    case 'patch':
      return act.line;
    case 'cordon':
      return `kubectl ${act.unschedulable ? 'cordon' : 'uncordon'} ${act.node}`;
    case 'drain':
      return `kubectl drain ${act.node} --ignore-daemonsets --delete-emptydir-data`;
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

export function etcdctlLine({ do: what, member = '', learner }: EtcdCommand): string {
  if (what === 'lead') return `etcdctl move-leader ${member}`;
  return `etcdctl member ${what} ${member}${what === 'add' && learner ? ' --learner' : ''}`.trimEnd();
}

function targetOf({ kind, namespace, name }: ObjectRef): string {
  const isElsewhere = namespace && namespace !== 'default';
  return `${kind.toLowerCase()}/${name}${isElsewhere ? ` -n ${namespace}` : ''}`;
}

function graceFlagOf(seconds: number | undefined): string {
  if (seconds === undefined) return '';
  return seconds === 0 ? ' --force' : ` --grace-period=${seconds}`;
}
