import { type Parts, part } from '../kernel/parts.ts';
import { adminConfig, SERVER } from '../os/node/credentials.ts';
import { programsIn } from '../os/shell/builtins.ts';
import { install } from '../os/shell/file-system.ts';
import type { Programs } from '../os/shell/world.ts';
import type { Site } from '../packets/site.ts';
import { completions } from '../programs/kubectl/complete.ts';
import { kubectlInPod } from '../programs/kubectl/in-cluster.ts';
import { kubectl } from '../programs/kubectl/index.ts';
import { keepApplied } from '../programs/laptop/copy-files.ts';
import { examples } from '../programs/laptop/examples/index.ts';
import { HOME, laptopFiles } from '../programs/laptop/files.ts';
import { laptopWith } from '../programs/laptop/index.ts';
import { installedKubectl } from '../programs/laptop/kubectl-version.ts';
import type { TerminalWorld } from '../programs/laptop/program.ts';
import { LAPTOP_PROGRAMS, PROGRAMS } from '../programs/laptop/programs/index.ts';
import { sshKeygen } from '../programs/laptop/programs/ssh-keygen.ts';
import { saveFile, whyNotSaved } from '../programs/laptop/save-file.ts';
import { type Laptop, newLaptop } from '../programs/laptop/state.ts';
import type { Installed } from '../programs/laptop/step.ts';
import { viewLaptop } from '../programs/laptop/view.ts';
import { answerMachineRequest, filesSeenAt, nodeFile } from '../programs/node-tools/index.ts';

const everywhere: Programs<TerminalWorld> = {
  ...PROGRAMS,
  ...programsIn(() => part('administration').programs, 'faketime kubeadm scp'),
  ...programsIn(() => part('archives').programs, 'tar gzip gunzip zcat'),
  ...programsIn(() => part('helm').programs, 'helm'),
  ...programsIn(() => part('workshop-tools').programs, 'file kustomize stern'),
  ...programsIn(() => part('local-clusters').programs, 'docker'),
  ...programsIn(() => part('utilities').programs, 'kubectx kubens python python3'),
  kubectl,
  'ssh-keygen': sshKeygen,
};

export const programs: Installed = {
  laptop: {
    ...everywhere,
    ...LAPTOP_PROGRAMS,
    ...programsIn(() => part('utilities').programs, 'df'),
    ...programsIn(() => part('administration').programs, 'vagrant'),
    ...programsIn(() => part('local-clusters').programs, 'kind minikube'),
  },
  node: {
    ...everywhere,
    ...programsIn(
      () => part('administration').programs,
      `crictl etcd etcdctl etcdutl iptables iptables-save journalctl nft systemctl df free nproc kubelet reboot service
      ifconfig ip pgrep pidof ps shutdown apt apt-get apt-cache apt-mark dpkg sysctl swapoff swapon modprobe lsmod
      lsb_release gpg apt-key containerd conntrack dmesg iptables-restore netstat route ss`,
    ),
  },
};

/** The laptop with kubectl, and the tools that containers share with it. */
export default {
  ...laptopWith(programs),
  create,
  keepApplied,
  saveFile,
  whyNotSaved,
  answerMachineRequest,
  nodeFile,
  tools: { kubectl: kubectlInPod },
  complete,
  view: viewLaptop,
} satisfies Parts['terminal'];

function complete(laptop: Laptop, terminal: string, line: string, site: Site): readonly string[] {
  const versionOf = (name: string): string | undefined =>
    [...site.kernel.processes.values()].find(({ component }) => component === name)?.version;
  const files = filesSeenAt(laptop, terminal, site);
  const kubectlVersion = installedKubectl(files, versionOf('kubectl'));
  const serverVersion = versionOf('apiserver');
  return completions({ laptop, terminal, list: site.list, files, programs, kubectlVersion, serverVersion }, line);
}

/** With what `kind create cluster` leaves on the user's computer. */
function create(): Laptop {
  const laptop = newLaptop();
  const files = laptopFiles(laptop);
  install(files, { [`${HOME}/.kube/config`]: adminConfig(SERVER, 'kind-kind') });
  for (const [path, text] of examples()) install(files, { [`${HOME}/examples/${path}`]: text });
  return laptop;
}
