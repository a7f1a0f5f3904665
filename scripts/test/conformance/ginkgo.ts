// Drives e2e.test through the HTTP protocol with which the command `ginkgo` feeds its parallel processes.
// Source: github.com/onsi/ginkgo/v2/internal/parallel_support/http_client.go

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { isVersion, type KubernetesVersion, VERSIONS } from '../../../src/model/versions/releases.ts';
import type { Options } from './options.ts';

export interface Test {
  readonly name: string;
  readonly group: string;
  readonly isSerial: boolean;
  /** Its place among the tests that are not serial, in the order that the seed gives them. */
  readonly index: number;
}

export interface Outcome {
  readonly test: Test;
  /** Ginkgo's word for it: passed, failed, skipped, interrupted, panicked and so on. */
  readonly state: string;
  readonly seconds: number;
  readonly message: string;
  readonly log: string;
}

interface SpecReport {
  readonly ContainerHierarchyTexts: string[] | null;
  readonly ContainerHierarchyLabels: string[][] | null;
  readonly LeafNodeType: string;
  readonly LeafNodeText: string;
  readonly LeafNodeLabels: string[] | null;
  readonly State: string;
  readonly Failure?: { Message: string; ForwardedPanic?: string; Location: { FileName: string; LineNumber: number } };
  readonly CapturedGinkgoWriterOutput?: string;
}

const COMMON_FLAGS = ['--provider=skeleton', '--ginkgo.seed=1', '--ginkgo.no-color'];
/** How long an interrupted test may take to clean up and report. */
const GRACE_MS = 60_000;

const nameOf = (report: SpecReport): string =>
  [...(report.ContainerHierarchyTexts ?? []), report.LeafNodeText].filter((part) => part !== '').join(' ');

/** The minor version of Kubernetes that a binary tests. Throws if it is not modelled. */
export function versionOf(binary: string, work: string): KubernetesVersion {
  const { stdout, error } = spawnSync(binary, ['--version'], { encoding: 'utf8', cwd: work });
  if (error !== undefined) throw new Error(`${binary} does not run: ${error.message}`);
  const version = /^v(\d+\.\d+)\./m.exec(stdout)?.[1];
  if (isVersion(version)) return version;
  throw new Error(`${binary} --version says "${stdout.trim()}", but only ${VERSIONS.join(', ')} are modelled.`);
}

/** All tests of a binary. A dry run finds them, and its result is kept for the next time. */
export function listTests(binary: string, work: string): Test[] {
  const { size, mtimeMs } = statSync(binary);
  const cache = `node_modules/.cache/conformance/tests-${size}-${mtimeMs}.json`;
  if (existsSync(cache)) return JSON.parse(readFileSync(cache, 'utf8'));
  const file = join(work, 'dry-run.json');
  const flags = [...COMMON_FLAGS, '--kubeconfig=/dev/null', '--ginkgo.dry-run', `--ginkgo.json-report=${file}`];
  const { error } = spawnSync(binary, flags, { stdio: 'ignore', cwd: work });
  if (!existsSync(file)) throw new Error(`${binary} does not list tests as e2e.test does. ${error?.message ?? ''}`);
  const [{ SpecReports }] = JSON.parse(readFileSync(file, 'utf8')) as [{ SpecReports: SpecReport[] }];
  let index = 0;
  const tests = SpecReports.filter((report) => report.LeafNodeType === 'It').map((report): Test => {
    const name = nameOf(report);
    const isSerial = [report.ContainerHierarchyLabels, report.LeafNodeLabels].flat(2).includes('Serial');
    return { name, group: /\[sig-([\w-]+)\]/.exec(name)?.[1] ?? 'none', isSerial, index: isSerial ? -1 : index++ };
  });
  mkdirSync(dirname(cache), { recursive: true });
  writeFileSync(cache, JSON.stringify(tests));
  return tests;
}

/** One process of e2e.test, which runs one test after the other, because starting it costs more than most tests do. */
export class TestProcess {
  /** False once it has ended or was interrupted. */
  isUsable = true;
  /** Takes the report of a test, or nothing when the process has ended. */
  private hear: (report?: SpecReport) => void = () => {};
  private readonly server = createServer((request, response) => void this.answer(request, response));
  private readonly timeoutMs: number;
  private child: ChildProcess | undefined;
  /** The process's request for its next test, while there is none. */
  private asking: ServerResponse | undefined;
  private next: Test | undefined;
  private output = '';

  private constructor(timeoutMs: number) {
    this.timeoutMs = timeoutMs;
  }

  /** Ginkgo does not hand out serial tests by number, so a process for one of them is focused on it. */
  static async start(options: Options, kubeconfig: string, work: string, first: Test): Promise<TestProcess> {
    const client = new TestProcess(options.timeoutMs);
    await once(client.server.listen(0, '127.0.0.1'), 'listening');
    const focus = first.isSerial ? `suite ${first.name.replace(/[^\w\s]/g, (c) => (c < '\x7f' ? `\\${c}` : c))}$` : '.';
    const flags = [
      ...COMMON_FLAGS,
      `--kubeconfig=${kubeconfig}`,
      `--kubectl-path=${options.kubectl}`,
      `--ginkgo.focus=${focus}`,
      '--ginkgo.timeout=24h',
      // The dump after a failure waits minutes for the kubelets' metrics, which are not served.
      '--dump-logs-on-failure=false',
      '--ginkgo.output-interceptor-mode=none',
      '--ginkgo.parallel.process=1',
      '--ginkgo.parallel.total=2',
      `--ginkgo.parallel.host=http://127.0.0.1:${(client.server.address() as AddressInfo).port}`,
    ];
    const env = { PATH: process.env.PATH, HOME: work, TMPDIR: work, KUBECONFIG: kubeconfig };
    // The one server must not wait for the processor behind its many clients, or its clock falls behind theirs.
    const child = spawn('nice', ['-n', '19', options.binary, ...flags], {
      cwd: work,
      env: { ...env, GINKGO_PARALLEL_PROTOCOL: 'HTTP' },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (client.output += data));
    child.on('exit', () => {
      client.isUsable = false;
      client.hear();
    });
    client.child = child;
    process.setMaxListeners(0).on('exit', client.stop);
    return client;
  }

  async run(test: Test): Promise<Outcome> {
    const startedAt = Date.now();
    const interrupt = setTimeout(() => {
      this.isUsable = false;
      this.child?.kill('SIGINT');
    }, this.timeoutMs);
    const kill = setTimeout(this.stop, this.timeoutMs + GRACE_MS);
    this.output = '';
    this.next = test;
    this.handOut();
    const report = await new Promise<SpecReport | undefined>((resolve) => {
      this.hear = (heard) => {
        // The serial tests that are out of focus are reported too, as skipped.
        if (heard === undefined || !test.isSerial || nameOf(heard) === test.name) resolve(heard);
      };
    });
    clearTimeout(interrupt);
    clearTimeout(kill);
    const seconds = Math.round((Date.now() - startedAt) / 1000);
    if (report === undefined) return { test, seconds, state: 'failed', message: 'e2e.test ended.', log: this.output };
    if (nameOf(report) !== test.name) throw new Error(`e2e.test ran "${nameOf(report)}" in place of "${test.name}".`);
    const { State: state, Failure: failure, CapturedGinkgoWriterOutput: log = '' } = report;
    const place = `${failure?.Location.FileName}:${failure?.Location.LineNumber}`;
    const message = failure === undefined ? '' : `${failure.Message} ${failure.ForwardedPanic ?? ''}\nat ${place}`;
    return { test, seconds, state, message, log };
  }

  readonly stop = (): void => {
    process.off('exit', this.stop);
    this.child?.kill('SIGKILL');
    this.server.close().closeAllConnections();
  };

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await text(request).catch(() => '');
    if (request.url === '/counter') {
      this.asking = response;
      this.handOut();
      return;
    }
    if (request.url === '/did-run' && body !== '') {
      const report: SpecReport = JSON.parse(body);
      if (report.LeafNodeType === 'It') this.hear(report);
      else this.output += `${report.Failure?.Message ?? ''}\n`;
    }
    response.end(request.url === '/aggregated-nonprimary-procs-report' ? '{}' : undefined);
  }

  /** After a number beyond its last test, the first process goes on to the serial tests. */
  private handOut(): void {
    if (this.asking === undefined || this.next === undefined) return;
    this.asking.end(JSON.stringify({ Index: this.next.isSerial ? 2 ** 30 : this.next.index }));
    this.asking = undefined;
    this.next = undefined;
  }
}
