// Runs Kubernetes' own end-to-end tests against `kube-orrery serve`: `npm run conformance -- --help`.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { listTests, type Test, TestProcess, versionOf } from './ginkgo.ts';
import { type Options, readOptions, selectTests } from './options.ts';
import { Results } from './results.ts';
import { buildServer, type Server, startServer } from './server.ts';

/** Set once this program has started itself again in a network namespace of its own. */
const IS_ISOLATED = 'ORRERY_CONFORMANCE_ISOLATED';

try {
  const options = readOptions(process.argv.slice(2));
  process.exitCode = process.env[IS_ISOLATED] === undefined ? runIsolated() : await run(options);
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}
process.exit();

/** Some tests dial the addresses of nodes and pods, which may belong to real machines in this computer's network. */
function runIsolated(): number {
  const namespaces = process.getuid?.() === 0 ? ['--net'] : ['--net', '--map-root-user'];
  const { status, error } = spawnSync('unshare', [...namespaces, process.execPath, ...process.argv.slice(1)], {
    stdio: 'inherit',
    env: { ...process.env, [IS_ISOLATED]: 'yes' },
  });
  if (error !== undefined) throw new Error(`This needs Linux and its command unshare: ${error.message}`);
  return status ?? 1;
}

async function run(options: Options): Promise<number> {
  if (Object.keys(networkInterfaces()).length > 0) throw new Error('This is not a new network namespace.');
  if (spawnSync('ip', ['link', 'set', 'lo', 'up']).status !== 0) throw new Error('"ip link set lo up" failed.');
  const work = mkdtempSync(join(tmpdir(), 'orrery-conformance-'));
  process.on('exit', () => rmSync(work, { recursive: true, force: true, maxRetries: 3 }));
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => process.exit(130));

  const tests = selectTests(listTests(options.binary, work), options);
  if (tests.length === 0) throw new Error('No test matches these options.');
  if (options.list) {
    console.log(tests.map(({ name }) => name).join('\n'));
    return 0;
  }
  const version = versionOf(options.binary, work);
  mkdirSync(options.out, { recursive: true });
  buildServer(work);
  const results = new Results(options.out, tests.length);
  console.log(
    `Running ${tests.length} tests on Kubernetes ${version}. Their results go to ${options.out}; to stop, end process ${process.pid}.`,
  );

  const withServer = async (name: string, use: (server: Server) => Promise<unknown>): Promise<void> => {
    const server = await startServer(work, name, options.out, version);
    await use(server);
    results.addServer(server.stop());
  };
  /** Takes tests from a queue that other clients share. A process is kept for as long as it works. */
  const runClient = async (queue: Test[], server: Server): Promise<void> => {
    let client: TestProcess | undefined;
    for (let test = queue.shift(); test !== undefined; test = queue.shift()) {
      if (client?.isUsable !== true) {
        client?.stop();
        client = await TestProcess.start(options, server.kubeconfig, work, test);
      }
      results.add(await client.run(test), server.name);
    }
    client?.stop();
  };
  const runShared = async (queue: Test[]): Promise<void> => {
    if (queue.length > 0)
      await withServer('shared', (server) => atOnce(options.clients, () => runClient(queue, server)));
  };
  const runSerial = async (queue: Test[]): Promise<void> => {
    for (let test = queue.shift(); test !== undefined; test = queue.shift()) {
      const alone = [test];
      await withServer(`serial-${queue.length + 1}`, (server) => runClient(alone, server));
    }
  };
  const serial = tests.filter(({ isSerial }) => isSerial);
  await Promise.all([
    runShared(tests.filter(({ isSerial }) => !isSerial)),
    atOnce(options.serial, () => runSerial(serial)),
  ]);
  console.log(`\n${results.summary()}`);
  return results.isSuccess ? 0 : 1;
}

function atOnce(count: number, work: () => Promise<void>): Promise<unknown> {
  return Promise.all(Array.from({ length: count }, work));
}
