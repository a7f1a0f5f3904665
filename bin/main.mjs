// Serves the built page, the API of its cluster and a classroom, runs a cluster without a page, or one of commands.mjs: `--help`.
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { isInTable, readArguments, usageOf } from './arguments.mjs';
import { addressesOf, serve } from './serve.mjs';
import { OPTIMISE_LATER } from './v8-flags.mjs';

const USUAL_PORT = 4173;

const V8_FLAGS = {
  // A picture runs much code briefly. For a large dump, V8's compiler and collector would take 40 % of the CPU time.
  render: ['--no-turbo-inlining', '--heap-growing-percent=200', '--no-parallel-scavenge', ...OPTIMISE_LATER],
  // Nearly all that a request allocates is short-lived, so further threads would find nothing to copy. The
  // cluster's start runs much code briefly, and optimising that would cost more than it saves.
  drill: ['--no-parallel-scavenge', ...OPTIMISE_LATER],
};

/** `building` settles when the last files of the site have been built. */
export async function main(args, building) {
  let asked;
  try {
    asked = readArguments(args);
  } catch (error) {
    stop(`${error.message}\n\n${usageOf(args)}`, 2);
  }
  for (const flag of V8_FLAGS[asked.command] ?? []) setFlagsFromString(flag);
  if (asked.help) console.log(usageOf(args));
  else if (isInTable(asked.command)) process.exitCode = await runCommand(asked);
  else {
    // A server cleans up when it exits. A command that computes must not catch signals, or Ctrl-C would wait for it.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit());
    await (asked.command === 'serve' ? serveCluster(asked) : servePage(asked, building));
  }
}

/** Node would print the line at which an error was thrown, which in a built file is a page of code. */
async function runCommand(asked) {
  const { run } = await load(asked.command);
  try {
    return await run(asked);
  } catch (error) {
    console.error(`${asked.files.join(', ')}: kube-orrery ${asked.command} has failed, which is a bug in Orrery:`);
    console.error(error?.stack ?? error);
    return 1;
  }
}

async function servePage(asked, building) {
  const { command, port, host = command === 'classroom' ? '0.0.0.0' : '127.0.0.1' } = asked;
  const extensions = [];
  const lines = [];
  let addresses = [];
  if (command === 'classroom') {
    extensions.push(await (await load('broker')).openBroker(() => addresses));
    lines.push('Choose "Teach a class" in its menu: it shows the link and the code for your students.');
  }
  // After `vite build` alone there is a page, but no bridge.
  if (!asked['no-api'] && existsSync(builtAt('bridge'))) {
    const { openApi, bridgeToPages } = await load('bridge');
    const api = await listening(openApi, asked, 'api-port');
    extensions.push(bridgeToPages(api));
    lines.push('While it is open, your own kubectl reaches its cluster after:', api.exportLine);
  }
  addresses = addressesOf(await openPage(asked, { host, port: port ?? USUAL_PORT, extensions, building }));
  console.log([`Orrery is at ${addresses.join(' and ')}`, ...lines].join('\n'));
}

async function openPage(asked, options) {
  try {
    return await serve(fileURLToPath(new URL('../dist', import.meta.url)), options);
  } catch (error) {
    if (error.code !== 'EADDRINUSE') stop(`${options.host} cannot be listened at: ${error.message}`);
    if (asked.port !== undefined) stop(taken(asked, 'port'));
    return openPage(asked, { ...options, port: options.port + 1 });
  }
}

async function serveCluster(asked) {
  const { seed = 1, profile, workers, speed = 1 } = asked;
  const { createClusterToday, openApi, runHeadless } = await load('headless');
  const api = await listening(openApi, asked, 'port');
  let cluster;
  try {
    cluster = createClusterToday({ seed, version: asked['kubernetes-version'], profile, workers });
  } catch (error) {
    stop(error.message, 2);
  }
  cluster.outlive(({ address, error }) => console.error(`The model of ${address} failed, and starts again: ${error}`));
  runHeadless(cluster, api.board, speed);
  // Standard output has only what a script can evaluate.
  console.error(`A cluster is at ${api.url}; Ctrl-C ends it.`);
  console.log(api.exportLine);
}

async function listening(openApi, asked, flag) {
  try {
    const api = await openApi({
      port: asked[flag],
      kubeconfig: asked.kubeconfig,
      localWebhooks: asked['local-webhooks'],
    });
    process.on('exit', api.close);
    return api;
  } catch (error) {
    if (error.code === 'EEXIST')
      stop(`${asked.kubeconfig} exists and is left alone; name a new file with --kubeconfig.`);
    stop(error.code === 'EADDRINUSE' ? taken(asked, flag) : `The API cannot be served: ${error.message}`);
  }
}

function builtAt(part) {
  return new URL(`../lib/${part}.js`, import.meta.url);
}

function load(part) {
  if (!existsSync(builtAt(part))) stop('This has not been built yet: run `npm run build` first.');
  return import(builtAt(part));
}

function taken(asked, flag) {
  return `Port ${asked[flag]} is taken; choose another one with --${flag}.`;
}

function stop(sentence, code = 1) {
  console.error(sentence);
  process.exit(code);
}
