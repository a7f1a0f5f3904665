// @module-tag slow

import { execFile, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { dirname } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ApiRequest } from '../../engine/api/client/messages.ts';
import { createCluster, type SimulatedCluster } from '../../engine/index.ts';
import { agrees, type RecordedCommand } from '../../engine/testing/recorded-commands.ts';
import { type Api, openApi } from './api.ts';
import { runHeadless } from './headless.ts';

const { PATH } = process.env;
const version = spawnSync('bash', ['-c', 'kubectl version --client'], { env: { PATH, KUBECONFIG: devNull } }).stdout;
const hasKubectl = Number(/v1\.(\d+)/.exec(String(version))?.[1]) >= 31;

/** Places in the record: commands that need nothing of the shell before them but files, and no other host. */
const PLACES = `1-2 6-8 13-15 21 26 28-30 32 38 45-52 55 66-67 69 77-82 85 88-90 97-116 122 138-140 145-150 154 158 167-176
  215-217 220 223-225 227 229 231`;

const record = new URL('../../engine/testdata/golden/kubectl-commands-v1.35.jsonl.gz', import.meta.url);
const recorded = gunzipSync(readFileSync(record)).toString().split('\n');
const commands = PLACES.split(/\s+/).flatMap((range) => {
  const [first = 0, last = first] = range.split('-').map(Number);
  return recorded.slice(first - 1, last).map((line) => JSON.parse(line) as RecordedCommand);
});

/** What follows from time and chance, or is kept by the cluster itself. */
const OWN = /^(uid|resourceVersion|creationTimestamp|managedFields|status|clusterIPs?|nodePort|.*controller-uid)$/;
const withoutChance = (text: string): string => text.replace(/(-[b-z2-9]{8,10})-[b-z2-9]{5}\b/g, '$1');

/** Versions and encodings differ in whether they write what is empty. */
function essence(value: unknown): unknown {
  if (typeof value === 'string') return value.startsWith('{"') ? essence(JSON.parse(value)) : value || undefined;
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const fields = Object.entries(value).map(([name, one]) => [name, OWN.test(name) ? undefined : essence(one)]);
  const kept = fields.filter(([, one]) => one !== undefined);
  return kept.length === 0 ? undefined : Object.fromEntries(kept);
}

/** What the laptop has asked of objects since that message: every write whole, and which resources it has read. */
function requestsOf({ kernel }: SimulatedCluster, since: number): object {
  const all = [...kernel.log.from(since)]
    .filter(({ from, body }) => from === 'kubectl@laptop' && body.type === 'apiRequest')
    .map(({ body }) => body as ApiRequest);
  const writes = all
    .filter(({ method }) => method !== 'GET')
    .map(({ method, path, query, contentType, body, impersonate }) => {
      // What the path says, a body may say or leave out.
      const { kind: _kind, apiVersion: _version, ...content } = body as Record<string, object>;
      content.metadata = { ...content.metadata, namespace: undefined };
      const how = { manager: query?.fieldManager, patch: method === 'PATCH' && contentType, impersonate };
      return essence({ method, path: withoutChance(path), ...how, content });
    });
  const resources = all.flatMap(
    ({ path }) => /^\/(api|apis\/[^/]+)\/v\w+\/(namespaces\/[^/]+\/)?\w+/.exec(path)?.[0] ?? [],
  );
  // After a 404 the real one looks whether it is the namespace that is missing.
  return { writes, resources: [...new Set(resources)].filter((path) => path !== '/api/v1/namespaces').sort() };
}

const KINDS =
  'Deployment Service ConfigMap Secret Namespace Ingress ResourceQuota Role RoleBinding ClusterRole Node Job CronJob';
const objectsOf = (cluster: SimulatedCluster): unknown[] =>
  KINDS.split(' ')
    .flatMap((kind) => cluster.list(kind))
    .filter(({ metadata }) => metadata.ownerReferences === undefined)
    .map(essence);

describe.skipIf(!hasKubectl)('a real kubectl, 1.31 or newer, where one is installed,', () => {
  const served = createCluster({ seed: 1 });
  const typedIn = served.fork();
  let api: Api;
  let stop: () => void;
  const place = () => ({
    cwd: dirname(api.kubeconfig),
    env: { PATH, HOME: dirname(api.kubeconfig), KUBECONFIG: api.kubeconfig },
  });
  const run = (line: string): Promise<{ text: string; status: unknown }> =>
    new Promise((resolve) => {
      execFile('bash', ['-c', line], place(), (error, out, err) =>
        resolve({ text: `${out}\n${err}`, status: error?.code ?? 0 }),
      ).stdin?.end();
    });

  beforeAll(async () => {
    api = await openApi();
    stop = runHeadless(served, api.board, 4);
  });
  afterAll(() => {
    stop();
    api.close();
  });

  // Its result depends on the version of the machine's kubectl, and CI's result must not.
  it("asks what the terminal's kubectl asks, leaves the same objects, and prints what was recorded", {
    tags: 'long',
  }, async () => {
    expect(commands.filter(({ cmd }) => cmd.includes('kubectl')).length).toBeGreaterThanOrEqual(80);
    const otherwise: string[] = [];
    for (const command of commands) {
      const { cmd, exit } = command;
      const since = { real: served.kernel.nextMessageId, typed: typedIn.kernel.nextMessageId };
      const real = await run(cmd);
      expect.soft([real.status, typedIn.run(cmd).status], `${cmd}\n${real.text}`).toEqual([exit, exit]);
      expect.soft(requestsOf(typedIn, since.typed), cmd).toEqual(requestsOf(served, since.real));
      if (!agrees(real.text, command)) otherwise.push(`${cmd}\n${real.text}`);
      for (const cluster of [served, typedIn]) cluster.settle(20_000);
    }
    expect.soft(objectsOf(typedIn)).toEqual(objectsOf(served));
    // Other versions word some lines otherwise, and the record has seen commands that are left out here.
    expect(commands.length - otherwise.length, otherwise.join('\n')).toBeGreaterThanOrEqual(72);
  });

  it('copies a folder into a container and back, and refuses what is no text', async () => {
    served.run('kubectl run shelf --image=nginx && kubectl wait --for=condition=Ready pod/shelf');
    await run("mkdir -p out/in; echo grüß > out/ä; seq 500 > 'out/in/a b'; printf '\\377' > bytes");
    const copied = await run('kubectl cp out shelf:/tmp && kubectl cp shelf:/tmp/out back && diff -r out back');
    expect(copied).toEqual({ text: '\n', status: 0 });
    expect((await run('kubectl cp bytes shelf:/tmp/bytes')).text).toContain('only folders and text files');
  });

  it.each(['true', 'false'])('executes a command, with WebSockets: %s', async (overWebSocket) => {
    served.apply('{apiVersion: v1, kind: Pod, metadata: {name: box}, spec: {containers: [{name: c, image: nginx}]}}');
    served.advance(15_000);
    const exec = `KUBECTL_REMOTE_COMMAND_WEBSOCKETS=${overWebSocket} kubectl exec -i box`;
    expect(await run(`echo in | ${exec} -- sh -c 'cat; echo no >&2; exit 3'`)).toEqual({
      text: 'in\n\nno\ncommand terminated with exit code 3\n',
      status: 3,
    });
  });

  it("the end of an attached client's input leaves a container's open", async () => {
    const container = '{name: c, image: busybox, stdin: true, command: [sh, -c, "cat; echo closed"]}';
    served.apply(`{apiVersion: v1, kind: Pod, metadata: {name: reader}, spec: {containers: [${container}]}}`);
    served.advance(15_000);
    expect((await run('echo line | kubectl attach -i -q reader')).status).toBe(0);
    expect((await run('kubectl logs reader')).text).toBe('line\n\n');
  });

  it.each(['true', 'false'])('forwards a port, with WebSockets: %s', async (overWebSocket) => {
    served.apply('{apiVersion: v1, kind: Pod, metadata: {name: site}, spec: {containers: [{name: c, image: nginx}]}}');
    served.advance(15_000);
    const env = { ...place().env, KUBECTL_PORT_FORWARD_WEBSOCKETS: overWebSocket };
    const forwarding = spawn('kubectl', ['port-forward', 'site', ':80'], { env });
    try {
      const address = /127\.0\.0\.1:\d+/.exec(String((await once(forwarding.stdout, 'data'))[0]))?.[0];
      const pages = await Promise.all([1, 2, 3].map(async () => (await fetch(`http://${address}/`)).text()));
      for (const page of pages) expect(page).toContain('Welcome to nginx!');
    } finally {
      forwarding.kill();
    }
  });
});
