import { parseArgs } from 'node:util';

export const USAGE = `Usage: kube-orrery [classroom] [--port <number>] [--host <address>] [--api-port <number>] [--no-api]
       kube-orrery serve [--port <number>] [--seed <number>] [--profile <name>] [--workers <number>] [--speed <factor>]

kube-orrery serves Orrery, a working model of Kubernetes that runs in the browser, and the API of the
cluster that is open in it, for kubectl and other programs on this computer.

  --port        where the page is; without it 4173, or the next free one
  --host        who may open it; without it 127.0.0.1, which is this computer alone.
                0.0.0.0 lets others in your network open it too. The API stays on 127.0.0.1.
  --api-port    where the API is; without it any free port
  --no-api      the page alone
  --kubeconfig  a new file for the clients' configuration; without it a temporary one

kube-orrery classroom does the same for the whole local network, with a broker through which a class follows you.

kube-orrery serve runs a cluster without a page. It takes --kubeconfig too.

  --port        where the API is; without it any free port
  --seed        the same seed makes the same cluster; without it 1
  --profile     which cluster: kind (without it), ha, ...
  --workers     how many worker nodes
  --speed       how many times as fast as real time, from 1 (without it) to 1000`;

const OF_PAGE = ['port', 'host', 'api-port', 'no-api', 'kubeconfig'];
const FLAGS = new Map([
  [undefined, OF_PAGE],
  ['classroom', OF_PAGE],
  ['serve', ['port', 'seed', 'profile', 'workers', 'speed', 'kubeconfig']],
]);
const RANGES = {
  port: [0, 65_535],
  'api-port': [0, 65_535],
  seed: [0, 2 ** 32 - 1],
  workers: [0, 5000],
  speed: [1, 1000],
};

/** The command and its flags; throws an error that says what is wrong with them. */
export function readArguments(args) {
  const command = args[0]?.startsWith('-') ? undefined : args[0];
  const flags = FLAGS.get(command);
  if (flags === undefined) throw new Error(`There is no command "${command}".`);
  const options = Object.fromEntries(flags.map((name) => [name, { type: name === 'no-api' ? 'boolean' : 'string' }]));
  const { values } = parseArgs({
    args: args.slice(command === undefined ? 0 : 1),
    options: { ...options, help: { type: 'boolean', short: 'h' } },
  });
  for (const [name, [least, most]] of Object.entries(RANGES)) {
    const text = values[name];
    if (text === undefined) continue;
    values[name] = Number(text);
    if (!(name === 'speed' ? /^\d+(\.\d+)?$/ : /^\d+$/).test(text) || values[name] < least || values[name] > most)
      throw new Error(`--${name} has to be a number from ${least} to ${most}, not ${text}.`);
  }
  return { command, ...values };
}
