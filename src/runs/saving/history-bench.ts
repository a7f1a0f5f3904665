import { createCluster, type Fault } from '../../engine/cluster.ts';
import type { Act } from '../../model/protocol/act.ts';
import type { Run } from '../../model/runs/run.ts';
import { History } from '../history/history.ts';
import { wholeRunOf } from './run-of.ts';

const MINUTE_MS = 60_000;
/** Multiples of it are spread evenly, and never in order. */
const GOLDEN = 0.618_033_988_75;
/** As far as the host goes in one tick at most, about. */
const STRIDE_MS = 500;

/**
 * One hour of a default cluster in which much happens: every five minutes a rollout or a change of size, and a node that
 * is without power for 90 s. `clock` gives CPU milliseconds.
 */
export function busyHour(clock: () => number): History {
  const history = new History(createCluster({ seed: 1 }), clock);
  const act = (input: Act): void => void history.input(input, () => {});
  const go = (ms: number): void => {
    for (let left = ms; left > 0; left -= STRIDE_MS) history.advanceTo(history.cluster.now + Math.min(left, STRIDE_MS));
  };
  for (let i = 0; i < 12; i++) {
    act({ act: 'apply', text: deployment(`web-${i % 3}`, 5 + 3 * i, i % 2 === 0 ? 'httpd:2.4' : 'nginx:1.27') });
    go(MINUTE_MS);
    const fault: Fault = { kind: 'node-power-off', target: 'kind-worker2', forMs: 90_000 };
    act({ act: 'inject', fault });
    go(4 * MINUTE_MS);
  }
  return history;
}

/** A run in which nothing has happened. */
export const emptyRun = (): Run => wholeRunOf(new History(createCluster({ seed: 1 }), () => 0), { seed: 1 });

/** Ten minutes of three apps with three pods each. After about 20 seconds, each gets five requests a second. */
export function trafficRun(): Run {
  const options = { seed: 1 };
  const history = new History(createCluster(options), () => 0);
  const act = (input: Act): void => void history.input(input, () => {});
  const names = ['web', 'api', 'search'];
  for (const name of names) {
    act({ act: 'apply', text: deployment(name, 3, 'nginx:1.27') });
    act({ act: 'apply', text: service(name) });
  }
  for (const [i, name] of names.entries()) {
    history.advanceTo(20_000 + i * 1_000);
    act({ act: 'ask', users: { name, to: `Service/default/${name}`, perSecond: 5 } });
  }
  history.advanceTo(10 * MINUTE_MS);
  return wholeRunOf(history, options);
}

/** CPU ms of going to moments all over the run and making the first frame there, in order. */
export function seekTimes(history: History, clock: () => number, count: number): number[] {
  const times: number[] = [];
  const { newest } = history;
  for (let i = 0; i < count; i++) {
    const from = clock();
    history.seek(((i * GOLDEN) % 1) * newest);
    history.cluster.observe(() => {});
    history.cluster.publish();
    times.push(clock() - from);
  }
  return times.sort((a, b) => a - b);
}

function deployment(name: string, replicas: number, image: string): string {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec });
}

function service(name: string): string {
  const spec = { type: 'NodePort', selector: { app: name }, ports: [{ port: 80 }] };
  return JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec });
}
