import { clientNamed } from '../../../components/runtime/software/clients.ts';
import { part } from '../../../kernel/parts.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { BENCHMARK_TOOLS, programsIn } from '../../../os/shell/builtins.ts';
import { Failure } from '../../../os/shell/failure.ts';
import { quoted } from '../../../os/shell/state.ts';
import { diagnosticTools } from '../../../os/shell/tools/netcat.ts';
import { networkTools } from '../../../os/shell/tools/network.ts';
import { readCommandLine, type Usage } from '../../../os/shell/tools/usage.ts';
import { CLEAR } from '../../../os/shell/tools/watch.ts';
import type { Program, Programs } from '../../../os/shell/world.ts';
import { editor } from './editor.ts';
import { git } from './git.ts';
import { open } from './open.ts';
import { ssh } from './ssh.ts';
import { fromTerminal, withinModel } from './transfer.ts';

/** @translate notes */
const HELP = `A shell on a laptop beside the cluster. Try:
  kubectl get pods -A -o wide
  kubectl create deployment web --image=nginx
  kubectl describe pods    all the details
  kubectl logs deploy/web  what the app says
  kubectl edit deploy/web  change its YAML
  kubectl exec -it deploy/web -- sh
  ls ~/examples            manifests to apply
  vi web.yaml              opens the editor
  helm create shop         a chart to install
  docker build -t app .    your own image
  ssh kind-worker          a shell on a node
  undo                     takes back a change
Pipes, loops, curl, jq, grep and watch work.
Tab completes, ↑ recalls a line, Ctrl-C stops.
`;

const fails =
  (why: string, code: number): Program =>
  () => {
    throw new Failure(why, code);
  };

export const SUDO: Usage = {
  options: 'u|user= v|validate',
  implied: 'i|login s|shell E|preserve-env H|set-home n|non-interactive',
  endsAtOperand: true,
};

/** Everybody here may do everything: what follows `sudo` just runs. */
const sudo: Program = (argv, io) => {
  const { operands, has, value } = readCommandLine(argv, io, SUDO);
  if (has('validate') && operands.length > 0) throw new Failure('-v takes no command');
  if ((value('user') ?? 'root') !== 'root') throw new NotModelled('sudo as a user other than root');
  if (/^(su( -l?| --login)?( root)?)?$/.test(operands.join(' '))) return 0;
  return { script: quoted(/^\w+=/.test(operands[0] ?? '') ? ['env', ...operands] : operands) };
};

/** A program without arguments that prints a text. */
const prints =
  (text: string): Program =>
  (argv, io) => {
    readCommandLine(argv, io, {});
    io.out(text);
    return 0;
  };

const DATABASE_CLIENTS = ['psql', 'pg_isready', 'mysql', 'mysqladmin', 'redis-cli'];

/** @translate notes */
const onLaptop = fails('it is installed only on the laptop.', 127);
/** @translate notes */
const noNames = fails("the cluster's names are known only inside pods: try kubectl exec POD -- nslookup NAME.", 1);

/** A cluster cannot rewind itself. Where undoing is possible, the page does it, and this program never runs. */
const undo: Program = (argv, io) => {
  readCommandLine(argv, io, {});
  /** @translate notes */
  throw new Failure(
    'nothing was undone. It works on a line of its own in free play, and not in lessons, exams, labs or programs.',
  );
};

/** What the laptop has and a node has not, or has in another way. */
export const LAPTOP_PROGRAMS: Programs = {
  dig: noNames,
  firefox: open,
  'google-chrome': open,
  host: noNames,
  nslookup: noNames,
  open,
  undo,
  'xdg-open': open,
};

/** What is installed on the laptop and the nodes beside kubectl and what every shell has. */
export const PROGRAMS: Programs = {
  ...networkTools(fromTerminal),
  ...diagnosticTools(fromTerminal),
  ...programsIn(() => part('benchmarks').toolsOver(withinModel), BENCHMARK_TOOLS),
  ...Object.fromEntries(DATABASE_CLIENTS.map((name) => [name, clientNamed(name, fromTerminal)])),
  clear: prints(`${CLEAR}\x1b[3J`),
  // Tab works without it, also for aliases.
  complete: () => 0,
  emacs: editor,
  help: prints(HELP),
  git,
  k: ([, ...args]) => ({ script: quoted(['kubectl', ...args]) }),
  kind: onLaptop,
  minikube: onLaptop,
  nano: editor,
  ssh,
  sudo,
  vi: editor,
  vim: editor,
};
