/** Conditions that look beyond the API's objects. What would change the cluster is done in a copy of it. */

import type { SimulatedCluster, TestedRequest } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { containsAll } from '../../model/steps/printed-lines.ts';
import { podsOf } from './counting.ts';
import { isWithin } from './fields.ts';
import { startTrialPod } from './trial-pod.ts';
import { withoutEscapes } from './typed-commands.ts';

export const TEST_REQUESTS = 10;
/** Less than the second after which a lost packet is sent again, so the answer is about now. */
const REQUEST_PATIENCE_MS = 900;
const COMMAND_PATIENCE_MS = 10_000;
/** The count of what cannot be found out, such as a request without a sender. It is within no range, not even `0`. */
const UNKNOWN = -1;
/** This sender stands for all the pods that a policy's author has not thought of. */
const NEWCOMER = 'newcomer';
const NEWCOMER_SPEC = { containers: [{ name: 'pause', image: 'registry.k8s.io/pause:3.10' }] };

export function logLines(cluster: SimulatedCluster, pods: string, condition: Condition): number {
  return podsOf(cluster, pods, condition)
    .flatMap(({ metadata: { namespace = '', name = '' } }) =>
      cluster.logs(namespace, name, condition.container).split('\n'),
    )
    .filter((line) => line !== '' && containsAll(line, condition.contains)).length;
}

/** In how many of the places that the condition names the file exists, with the text that it has to contain. */
export function files(cluster: SimulatedCluster, path: string, condition: Condition): number {
  const { node, container, contains } = condition;
  const texts =
    condition.in === undefined
      ? [node === undefined ? cluster.laptopFile(path.replace(/^~\//, '')) : cluster.nodeFile(path, { node })]
      : podsOf(cluster, condition.in, condition).map(({ metadata, spec }) =>
          cluster.nodeFile(path, {
            node: spec?.nodeName ?? '',
            container: { podUid: metadata.uid ?? '', name: container ?? spec?.containers[0]?.name ?? '' },
          }),
        );
  return texts.filter((text) => text !== undefined && containsAll(text, contains)).length;
}

/** How many of the test requests succeed. */
export const reached = (cluster: SimulatedCluster, to: string, condition: Condition): number =>
  testRequestsOf(cluster, to, condition)?.filter((request) => hasSucceeded(request, to, condition)).length ?? UNKNOWN;

/** They take turns among the senders, and among the pods that they go to. */
export function testRequestsOf(
  cluster: SimulatedCluster,
  to: string,
  condition: Condition,
): TestedRequest[] | undefined {
  const { from = 'outside', namespace, host } = condition;
  const targets = targetsOf(cluster, to);
  if (targets.length === 0) return undefined;
  const isMachine = from === 'outside' || cluster.kernel.machines.has(from);
  const pods = isMachine ? [] : runningPods(cluster, from, namespace);
  if (!isMachine && pods.length === 0 && from !== NEWCOMER) return undefined;
  const copy = cluster.fork();
  const newcomer = !isMachine && pods.length === 0 ? startTrialPod(copy, NEWCOMER_SPEC, namespace) : undefined;
  const senders = isMachine
    ? [from]
    : (newcomer ? [newcomer] : pods).map(({ metadata }) => `Pod/${metadata.namespace}/${metadata.name}`);
  if (senders.length === 0) return undefined;
  const requests = Array.from({ length: TEST_REQUESTS }, (_, i) => ({
    from: senders[i % senders.length],
    to: targets[Math.floor(i / senders.length) % targets.length] ?? '',
    host,
  }));
  return copy.testRequests(requests, REQUEST_PATIENCE_MS);
}

const runningPods = (cluster: SimulatedCluster, which: string, namespace?: string): Pod[] =>
  podsOf(cluster, which, { namespace, where: { 'status.phase': 'Running' } });

/** `Pod/NAMESPACE/LABELS:PORT/PATH` stands for the addresses of those pods. */
function targetsOf(cluster: SimulatedCluster, to: string): string[] {
  const [, namespace, which, rest] = /^Pod\/([^/]+)\/([^/:]+)(.*)$/.exec(to) ?? [];
  if (which === undefined) return [/^(Service\/|Gateway\/|https?:|dns:)/.test(to) ? to : `http://${to}`];
  return runningPods(cluster, which, namespace).map(({ status }) => `http://${status?.podIP}${rest}`);
}

function hasSucceeded({ isOpen, status, body = '', lookUp }: TestedRequest, to: string, condition: Condition): boolean {
  if (to.startsWith('dns:'))
    return Boolean(lookUp?.records.length) && containsAll(String(lookUp?.records), condition.contains);
  if (condition.connects !== undefined) return isOpen;
  return status !== null && isWithin(status, condition.status ?? '200..399') && containsAll(body, condition.contains);
}

/** Asks as `kubectl auth can-i` does, so every name and flag of that command works. */
export function allowed(cluster: SimulatedCluster, what: string, { as, namespace = 'default' }: Condition): number {
  const scope = namespace === '*' ? '--all-namespaces' : `--namespace=${namespace}`;
  const { text } = runInCopy(cluster, `kubectl auth can-i ${what} ${scope}${as === undefined ? '' : ` --as=${as}`}`);
  if (/^yes\b/m.test(text)) return 1;
  return /^no\b/m.test(text) ? 0 : UNKNOWN;
}

export function succeeded(cluster: SimulatedCluster, command: string, { contains }: Condition): number {
  const { text, status } = runInCopy(cluster, command);
  return status === 0 && containsAll(text, contains) ? 1 : 0;
}

const TERMINAL = 'lesson-check';

/** What a command prints in a copy of the cluster, and how it ends; without a status if it is still running. */
export function runInCopy(original: SimulatedCluster, command: string): { text: string; status?: number } {
  const cluster = original.fork();
  const typed = `${command.trim()}\n`;
  cluster.submitTyped(TERMINAL, typed);
  const hasEnded = cluster.runUntil(() => {
    const { from, waitsFor } = cluster.terminal(TERMINAL, Number.MAX_SAFE_INTEGER);
    return from >= typed.length && waitsFor === 'command';
  }, COMMAND_PATIENCE_MS);
  const { text, status } = cluster.terminal(TERMINAL);
  const output = withoutEscapes(text)
    .split('\n')
    .slice(typed.split('\n').length - 1)
    .join('\n');
  return hasEnded ? { text: output.replace(/\$ $/, ''), status } : { text: output };
}
