/** Source: cmd/kubeadm/app/cmd/reset.go and cmd/phases/reset */
import { StartError } from '../../os/node/flags.ts';
import { MANIFESTS, manifestPath } from '../../os/node/given-files.ts';
import { PKI } from '../../os/node/manifests.ts';
import { KUBECONFIGS, KUBERNETES_DIRECTORY } from '../../os/node/pki.ts';
import { pause } from '../../os/shell/tools/basics.ts';
import { confirm } from '../node-tools/confirm.ts';
import { leaveEtcd } from './etcd-members.ts';
import { KUBELET_CONF, type Session, type Work } from './session.ts';
import type { Workflow } from './workflow.ts';

/** The phases share etcd's data directory, if the node has a member. */
export const RESET: Workflow<string | undefined> = {
  flags: 'cert-dir cleanup-tmp-dir? config cri-socket dry-run? force? ignore-preflight-errors kubeconfig',
  reads: ['ResetConfiguration'],
  prepare: (session) => /--data-dir=(\S+)/.exec(session.read(manifestPath('etcd')) ?? '')?.[1],
  phases: [
    { name: 'preflight', flags: 'dry-run? force? ignore-preflight-errors', run: askFirst },
    { name: 'remove-etcd-member', flags: 'dry-run? kubeconfig', run: removeMember },
    { name: 'cleanup-node', flags: 'cert-dir cleanup-tmp-dir? cri-socket dry-run?', run: cleanUp },
  ],
  finish: (session) =>
    session.say(`
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files.`),
};

function* askFirst({ io, flags, isDryRun }: Session): Work {
  const question =
    "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted.\n[reset] Are you sure you want to proceed? [y/N]: ";
  if (!flags.isOn('force') && !isDryRun && !(yield* confirm(io, question)))
    throw new StartError('aborted reset operation');
}

function* removeMember(session: Session, data: string | undefined): Work {
  yield* session.announce('reset');
  if (data === undefined) return;
  if (session.node.controlPlanes.length > 0) yield* leaveEtcd(session);
  // Otherwise the data go when the member's container has ended.
  if (session.plan.phases.includes('cleanup-node')) return;
  if (session.wouldOnly(`delete contents of the etcd data directory: ${data}`)) return;
  empty(session, data);
  session.say(`[reset] Deleted contents of the etcd data directory: ${data}`);
}

function* cleanUp(session: Session, data: string | undefined): Work {
  const { io, flags, plan } = session;
  yield* session.announce('reset');
  const forgetsEtcd = plan.phases.includes('remove-etcd-member');
  const directories = [MANIFESTS, '/var/lib/kubelet', PKI];
  if (data !== undefined && forgetsEtcd) directories.push(data);
  if (flags.isOn('cleanup-tmp-dir')) directories.push(`${KUBERNETES_DIRECTORY}/tmp`);
  const files = [KUBELET_CONF, ...KUBECONFIGS.map(({ name }) => `${KUBERNETES_DIRECTORY}/${name}`)];
  if (session.wouldOnly('stop the kubelet service')) {
    session.wouldOnly(`delete contents of directories: [${directories.join(' ')}]`);
    session.wouldOnly(`delete files: [${files.join(' ')}]`);
    return;
  }
  session.say('[reset] Stopping the kubelet service');
  yield* session.shell('systemctl stop kubelet; sleep 1; crictl rm -f $(crictl ps -aq)');
  yield* pause(io, 2_000);
  if (forgetsEtcd) yield* session.ask({ forgetsEtcd });
  for (const directory of directories) empty(session, directory);
  for (const path of files) io.world.remove(path);
  session.say(`[reset] Deleting contents of directories: [${directories.join(' ')}]
[reset] Deleting files: [${files.join(' ')}]`);
}

function empty({ io: { world } }: Session, directory: string): void {
  for (const name of world.list(directory) ?? []) world.remove(`${directory}/${name}`);
}
