/** What kubeadm checks before an upgrade. Source: cmd/kubeadm/app/cmd/phases/upgrade/apply/preflight.go */
import { StartError } from '../../os/node/flags.ts';
import { confirm } from '../node-tools/confirm.ts';
import type { Instance } from './orders.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';
import { checkHealth } from './upgrade-health.ts';
import { checkModelled, checkNotTooOld, skewErrors } from './versions.ts';

export const wantedVersion = ({ operands, flags }: Session): string | undefined =>
  operands[0] ?? flags.text('kubernetes-version');

export const instancesOf = ({ node }: Session, name: string): Instance[] =>
  (node.instances ?? []).filter(({ component }) => component === name);

export function* checkUpgrade(session: Session, settings: Settings, target: string): Work {
  const { flags, io, isDryRun, version: kubeadm } = session;
  const kubelets = (yield* checkHealth(session)).map(({ version }) => version);
  checkNotTooOld(target, kubeadm);
  const server = instancesOf(session, 'kube-apiserver').find(({ node }) => node === session.node.name);
  const cluster = server?.version ?? settings.kubernetesVersion;
  session.say(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"
[upgrade/versions] Cluster version: ${cluster}
[upgrade/versions] kubeadm version: ${kubeadm}`);
  const { fatal, skippable } = skewErrors({ target, cluster, kubeadm, kubelets });
  if (fatal.length > 0)
    throw new StartError(
      `the version argument is invalid due to these fatal errors:${listOf(fatal)}\nPlease fix the misalignments highlighted above and try upgrading again`,
    );
  checkModelled(target);
  const isForced = flags.isOn('force');
  if (skippable.length > 0 && !isForced)
    throw new StartError(
      `the version argument is invalid due to these errors:${listOf(skippable)}\nCan be bypassed if you pass the --force flag`,
    );
  if (skippable.length > 0)
    io.out(
      `[upgrade/preflight] Found ${skippable.length} potential version compatibility errors but skipping since the --force flag is set: ${listOf(skippable)}`,
    );
  if (flags.isOn('yes') || isForced || isDryRun) return;
  if (!(yield* confirm(io, '[upgrade] Are you sure you want to proceed? [y/N]: ')))
    throw new StartError("won't proceed; the user didn't answer (Y|y) in order to continue");
}

const listOf = (errors: readonly string[]): string => `\n\n${errors.map((error) => `\t- ${error}\n`).join('')}`;
