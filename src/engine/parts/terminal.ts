import { corefiles } from '../components/coredns/corefile.ts';
import { addCorefileReader } from '../os/network/corefile.ts';
import { adminConfig, SERVER } from '../os/node/credentials.ts';
import { NotModelled } from '../os/shell/assumptions.ts';
import { addTools } from '../os/shell/builtins.ts';
import { install } from '../os/shell/file-system.ts';
import { quoted } from '../os/shell/state.ts';
import { jq } from '../os/shell/tools/jq/index.ts';
import type { Programs } from '../os/shell/world.ts';
import { completions } from '../programs/kubectl/complete.ts';
import { kubectlInPod } from '../programs/kubectl/in-cluster.ts';
import { kubectl } from '../programs/kubectl/index.ts';
import { keepApplied } from '../programs/laptop/copy-files.ts';
import { examples } from '../programs/laptop/examples/index.ts';
import { HOME, laptopFiles } from '../programs/laptop/files.ts';
import { laptopWith } from '../programs/laptop/index.ts';
import { addLaptop } from '../programs/laptop/part.ts';
import type { TerminalWorld } from '../programs/laptop/program.ts';
import { LAPTOP_PROGRAMS, PROGRAMS } from '../programs/laptop/programs/index.ts';
import { sshKeygen } from '../programs/laptop/programs/ssh-keygen.ts';
import { type Laptop, newLaptop } from '../programs/laptop/state.ts';
import type { Installed } from '../programs/laptop/step.ts';
import { answerMachineRequest, filesSeenAt, nodeFile } from '../programs/node-tools/index.ts';

const everywhere: Programs<TerminalWorld> = {
  ...PROGRAMS,
  kubectl,
  kustomize: ([, verb, ...args]) => {
    if (verb !== 'build') throw new NotModelled(`kustomize ${verb ?? 'without a command'}`);
    return { script: quoted(['kubectl', 'kustomize', ...args]) };
  },
  'ssh-keygen': sshKeygen,
};

const programs: Installed = {
  laptop: { ...everywhere, ...LAPTOP_PROGRAMS },
  node: { ...everywhere },
};

/** Installs another part's programs on the laptop, on the nodes, or on both. */
export function addPrograms(added: Partial<Installed>): void {
  Object.assign(programs.laptop, added.laptop);
  Object.assign(programs.node, added.node);
}

/** Puts the terminal into the engine: until then nobody can type. */
export function load(): void {
  addCorefileReader(corefiles);
  addTools({ kubectl: kubectlInPod, jq });
  addLaptop({
    ...laptopWith(programs),
    create,
    keepApplied,
    answerMachineRequest,
    nodeFile,
    complete: (laptop, terminal, line, site) =>
      completions({ laptop, terminal, list: site.list, files: filesSeenAt(laptop, terminal, site), programs }, line),
  });
}

/** With what `kind create cluster` leaves on the user's computer. */
function create(): Laptop {
  const laptop = newLaptop();
  const files = laptopFiles(laptop);
  install(files, { [`${HOME}/.kube/config`]: adminConfig(SERVER, 'kind-kind') });
  for (const [path, text] of examples()) install(files, { [`${HOME}/examples/${path}`]: text });
  return laptop;
}
