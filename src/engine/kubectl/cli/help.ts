import { commandsUnder } from './commands.ts';
import { Failure } from './failure.ts';
import { flagsOf } from './flags.ts';

/** For each command: what it does, and an example. */
const ABOUT: Readonly<Record<string, string>> = {
  annotate: 'Change the annotations of objects|pod web owner=ana',
  'api-resources': 'List the kinds that the server has|--namespaced=false',
  'api-versions': 'List the groups and versions that the server has',
  apply: 'Create objects from files, or bring them up to date|-f web.yaml',
  attach: 'Connect to the main process of a container|-it web',
  auth: 'Ask who you are and what you may do|can-i list pods --as=ana',
  autoscale: 'Let load decide the number of replicas|deployment web --max=5 --cpu=50%',
  certificate: 'Approve or deny a certificate request|approve ana',
  'cluster-info': 'Show where the control plane is',
  completion: 'Not needed here: Tab completes already',
  config: 'Show and change the kubeconfig file|set-context --current --namespace=dev',
  cordon: 'Keep new pods off a node|kind-worker',
  cp: 'Copy files to or from a container|web.yaml web:/tmp/web.yaml',
  create: 'Create objects from files or flags|deployment web --image=nginx --replicas=3',
  debug: 'Add a container with tools to a pod, a copy of it, or a node|web -it --image=busybox',
  delete: 'Delete objects|pods -l app=web',
  describe: 'Show objects in detail, with their events|pod web',
  diff: 'Show what apply would change|-f web.yaml',
  drain: 'Evict the pods of a node|kind-worker --ignore-daemonsets',
  edit: 'Change objects in the editor|deployment web',
  events: 'List events|--for pod/web',
  exec: 'Run a command in a container|-it web -- sh',
  explain: 'Show the fields of a kind|pod.spec.containers',
  expose: 'Create a Service for a workload|deployment web --port=80',
  get: 'List objects|pods -o wide',
  kustomize: 'Print what a kustomization makes|app/base',
  label: 'Change the labels of objects|pod web tier=front',
  logs: 'Print what a container has written|-f deployment/web',
  patch: `Change fields of an object|deployment web -p '{"spec":{"replicas":2}}'`,
  plugin: 'List plugins',
  'port-forward': 'Reach a pod by a local port|service/web 8080:80',
  proxy: 'Reach the API server by a local port|--port=8001',
  replace: 'Replace objects with those of a file|-f web.yaml',
  rollout: 'Follow, pause, restart or undo a rollout|undo deployment/web',
  run: 'Start one pod|test --image=busybox --rm -it -- sh',
  scale: 'Set the number of replicas|deployment web --replicas=5',
  set: 'Change one thing in a pod template|image deployment/web nginx=nginx:1.28',
  taint: 'Change the taints of nodes|node kind-worker dedicated=db:NoSchedule',
  top: 'Show how much CPU and memory is used|pod',
  uncordon: 'Let new pods on a node again|kind-worker',
  version: 'Print the versions of client and server',
  wait: 'Wait for a condition|--for=condition=Ready pod/web',
};

const section = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : `\n${title}:\n${lines.map((line) => `  ${line.trimEnd()}\n`).join('')}`;

const flagLines = (command: string): string[] =>
  flagsOf(command).map(
    ({ name, short, type, fallback }) =>
      `${short ? `-${short},` : '   '} --${name}=${fallback || { b: 'false', l: '[]', s: "''", i: 'N', d: '0s' }[type]}`,
  );

/** `kubectl options`. */
export const globalHelp = (): string =>
  section('The following options can be passed to any command', flagLines('')).trimStart();

/** `--help`: the real commands and flags, in fewer words. */
export function helpOf(command: string): string {
  const [verb = ''] = command.split(' ');
  const [about, example] = (ABOUT[verb] ?? 'kubectl controls the Kubernetes cluster manager').split('|');
  const under = commandsUnder(command).map((name) => (command ? name : name.padEnd(16) + ABOUT[name]?.split('|')[0]));
  return [
    `${about}.\n`,
    section('Examples', example && `${verb} ${example}`.startsWith(command) ? [`kubectl ${verb} ${example}`] : []),
    section('Available Commands', under),
    section('Options', flagLines(command).slice(0, -flagsOf('').length)),
    section('Usage', [`kubectl ${command || 'COMMAND'} [flags] [options]`]),
    '\nUse "kubectl options" for a list of global command-line options (applies to all commands).\n',
  ].join('');
}

const MEANT: Readonly<Record<string, string>> = { list: 'get', ps: 'get', rm: 'delete' };

/** With the commands that are spelt nearly so. Source: spf13/cobra command.go (SuggestionsFor) */
export function unknownCommand(word: string): Failure {
  const near = commandsUnder('').filter(
    (name) => distance(word.toLowerCase(), name) <= 2 || name.startsWith(word) || MEANT[word] === name,
  );
  const advice = near.length === 0 ? '' : `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join('')}`;
  return new Failure(`error: unknown command ${JSON.stringify(word)} for "kubectl"${advice}`);
}

function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (const letter of a.slice(0, 40)) {
    const above = row;
    let left = Number.POSITIVE_INFINITY;
    row = above.map((cost, i) => {
      left = Math.min(left + 1, cost + 1, (above[i - 1] ?? left) + (letter === b[i - 1] ? 0 : 1));
      return left;
    });
  }
  return row[b.length] as number;
}
