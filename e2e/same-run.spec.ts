import { execFileSync } from 'node:child_process';
import { expect, test } from '@playwright/test';
import type { ToWorker } from '../src/model/channel/messages.ts';
import type { EngineScope } from '../src/worker/open.ts';
import { isShortened } from './shortened.ts';

/** Where an engine is to run: in a worker, or in the thread that asks, from a module or with the engine's script. */
interface Where {
  readonly worker?: string;
  readonly module?: string;
}

const MANIFEST = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 6
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx, readinessProbe: {httpGet: {port: 80}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`;

/** One run with acts and faults, moved by steps; its digest. Also runs inside the page: refers to nothing around it. */
async function play({ where, text }: { readonly where: Where; readonly text: string }): Promise<string> {
  const scale = { act: 'scale', ref: { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name: 'web' } };
  const acts: readonly { readonly input: object; readonly steps: number }[] = [
    { input: { act: 'apply', text }, steps: 250 },
    { input: { act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker2' } }, steps: 150 },
    { input: { ...scale, replicas: 3 }, steps: 80 },
    { input: { act: 'inject', fault: { kind: 'component-crash', target: 'kube-scheduler' } }, steps: 80 },
    { input: { act: 'heal' }, steps: 250 },
  ];
  const messages: object[] = [
    { type: 'create', options: { seed: 7, workers: 3 }, playing: false, speed: 1 },
    ...acts.flatMap(({ input, steps }, id) => [
      { type: 'input', id, input },
      ...Array.from({ length: steps }, () => ({ type: 'step' })),
    ]),
    { type: 'query', id: 99, query: { ask: 'digest' } },
  ];
  return new Promise((resolve, reject) => {
    const hear = (message: { readonly type: string; readonly answer?: unknown; readonly message?: string }): void => {
      if (message.type === 'answer') resolve(String(message.answer));
      else if (message.type === 'stopped') reject(new Error(message.message));
    };
    if (where.worker !== undefined) {
      const worker = new Worker(where.worker);
      worker.onmessage = (event) => hear(event.data);
      for (const message of messages) worker.postMessage(message);
      return;
    }
    const begin = ({ openEngine }: EngineScope): void => {
      const tell = openEngine?.(hear);
      for (const message of messages) tell?.(message as ToWorker);
    };
    if (where.module === undefined) begin(globalThis as EngineScope);
    else import(where.module).then(begin, reject);
  });
}

/** In a process of its own, which reuses what the unit tests have compiled. Playwright would compile the engine anew. */
function playInNode(text: string): string {
  const where = { module: new URL('../src/worker/open.ts', import.meta.url).href };
  const loader = new URL('../scripts/run/load-source.mjs', import.meta.url).href;
  const input = `process.stdout.write(await (${play})(${JSON.stringify({ where, text })}), () => process.exit());`;
  return execFileSync(process.execPath, ['--import', loader, '--input-type=module'], { input, encoding: 'utf8' });
}

test('the same run has the same digest in Node, in a worker and in the page', { tag: '@shortened' }, async ({
  page,
}) => {
  const text = MANIFEST;
  const inNode = playInNode(text);
  expect(inNode).toMatch(/^[0-9a-f]{8,}/);

  const engine = (): Promise<string> =>
    page.evaluate(
      () =>
        performance.getEntriesByType('resource').find(({ name }) => /engine\.worker-[^/]*\.js$/.test(name))?.name ?? '',
    );
  await page.goto('index.html?seed=1&paused');
  await expect.poll(engine).not.toBe('');
  expect(await page.evaluate(play, { where: { worker: await engine() }, text })).toBe(inNode);

  if (isShortened()) return;
  await page.goto('index.html?seed=1&paused&engine=page');
  await page.waitForFunction(() => 'openEngine' in globalThis);
  expect(await page.evaluate(play, { where: {}, text })).toBe(inNode);
});
