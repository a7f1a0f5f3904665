import { oldestFirst } from '../../../model/api/age.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { type Run, sleep } from '../laptop/program.ts';
import { closeNodes, nodesNamed } from './cordon.ts';
import { Failure, wrong } from './failure.ts';
import type { Found } from './found.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { dryRunOf, reporterOf } from './writing.ts';

const POLL_MS = 1000;
const RETRY_MS = 5000;

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/drain/drain.go, pkg/drain */
export function* drain(kubectl: Kubectl): Run {
  const nodes = yield* nodesNamed(kubectl);
  yield* closeNodes(kubectl, nodes, true);
  const report = yield* reporterOf(kubectl, dryRunOf(kubectl));
  const failures: { readonly node: string; readonly messages: readonly string[] }[] = [];
  for (const node of nodes) {
    const messages = yield* empty(kubectl, node);
    if (messages.length === 0) {
      report(node.object, 'drained');
      continue;
    }
    kubectl.err(
      `error: unable to drain node ${JSON.stringify(node.name)} due to error: ${aggregate(messages)}, continuing command...\n`,
    );
    failures.push({ node: node.name, messages });
  }
  if (failures.length === 0) return 0;
  kubectl.err(`There are pending nodes to be drained:\n${failures.map(({ node }) => ` ${node}\n`).join('')}`);
  throw new Failure(failures.flatMap(({ messages }) => messages).join('\n'));
}

const aggregate = (messages: readonly string[]): string =>
  messages.length === 1 ? `${messages[0]}` : `[${messages.join(', ')}]`;

function* verdictsOn(kubectl: Kubectl, node: string): Run<readonly (Verdict & { readonly pod: Pod })[]> {
  const query = { fieldSelector: `spec.nodeName=${node}`, labelSelector: kubectl.flags.text('pod-selector') };
  const { items } = yield* kubectl.get<{ items: readonly Pod[] }>('/api/v1/pods', query);
  // The real kubectl evicts all pods at once, so they arrive in any order. A drill asks for one that names do not change.
  const pods = kubectl.invocation.env.ORRERY_EVICT === 'oldest-first' ? items.toSorted(oldestFirst) : items;
  return pods.map((pod) => ({ pod, ...verdictOn(kubectl, pod) }));
}

/** Takes the pods off a node; gives what stands in the way. */
function* empty(kubectl: Kubectl, { name }: Found): Run<readonly string[]> {
  const verdicts = yield* verdictsOn(kubectl, name);
  const refused = grouped(verdicts.filter((one) => one.refusal !== undefined));
  if (refused.length > 0) return refused.map((text) => `cannot delete ${text}`);
  const warnings = grouped(verdicts.filter((one) => one.warning !== undefined));
  if (warnings.length > 0) kubectl.warn(warnings.join('; '));
  const pods = verdicts.filter(({ goes }) => goes).map(({ pod }) => pod);
  const dryRun = dryRunOf(kubectl);
  const suffix = dryRun === 'none' ? '' : dryRun === 'client' ? ' (dry run)' : ' (server dry run)';
  // A dry run on the client says this even with --disable-eviction.
  if (dryRun === 'client' || !kubectl.flags.isOn('disable-eviction'))
    for (const { metadata } of pods) kubectl.out(`evicting pod ${metadata.namespace}/${metadata.name}${suffix}\n`);
  const problems = dryRun === 'none' ? yield* evictAll(kubectl, pods) : [];
  const pending = problems.length > 0 ? (yield* verdictsOn(kubectl, name)).filter(({ goes }) => goes) : [];
  if (pending.length > 0)
    kubectl.err(
      `There are pending pods in node ${JSON.stringify(name)} when an error occurred: ${aggregate(problems)}\n`,
    );
  for (const { pod } of pending) kubectl.err(`pod/${pod.metadata.name}\n`);
  return problems;
}

interface Verdict {
  readonly goes: boolean;
  readonly warning?: string;
  readonly refusal?: string;
}

/** Source: staging/src/k8s.io/kubectl/pkg/drain/filters.go */
function verdictOn(kubectl: Kubectl, { metadata, spec, status }: Pod): Verdict {
  const { flags } = kubectl;
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  if (owner?.kind === 'DaemonSet' && !isOver)
    return flags.isOn('ignore-daemonsets')
      ? { goes: false, warning: 'ignoring DaemonSet-managed Pods' }
      : { goes: false, refusal: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { goes: false };
  if (isOver) return { goes: true };
  const keepsData = spec.volumes?.some(({ emptyDir }) => emptyDir !== undefined) ?? false;
  if (keepsData && !flags.isOn('delete-emptydir-data'))
    return { goes: false, refusal: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner !== undefined) return { goes: true };
  const repeated = kubectl.has('KubectlDrainMessage') ? '' : 'cannot delete ';
  return flags.isOn('force')
    ? { goes: true, warning: 'deleting Pods that declare no controller' }
    : { goes: false, refusal: `${repeated}Pods that declare no controller (use --force to override)` };
}

/** `why: namespace/pod, namespace/pod`, for each reason. */
function grouped(verdicts: readonly (Verdict & { readonly pod: Pod })[]): string[] {
  const byReason = new Map<string, string[]>();
  for (const { pod, warning, refusal = warning ?? '' } of verdicts)
    byReason.set(refusal, [...(byReason.get(refusal) ?? []), `${pod.metadata.namespace}/${pod.metadata.name}`]);
  return [...byReason].map(([reason, pods]) => `${reason}: ${pods.join(', ')}`);
}

/** Evicts pods side by side, again and again where a budget does not allow it, and waits until all are gone. */
function* evictAll(kubectl: Kubectl, pods: readonly Pod[]): Run<readonly string[]> {
  const { flags, invocation } = kubectl;
  const start = invocation.now();
  const timeout = flags.duration('timeout') || Number.POSITIVE_INFINITY;
  const report = yield* reporterOf(kubectl, 'none');
  const outcome = flags.isOn('disable-eviction') ? 'deleted' : 'evicted';
  const problems: string[] = [];
  let rest = pods.map((pod) => ({ pod, askAt: start, isLeaving: false }));
  while (rest.length > 0) {
    const next: typeof rest = [];
    for (const one of rest) {
      const { pod, askAt, isLeaving } = one;
      const { name, namespace } = pod.metadata;
      const about = `pods/${JSON.stringify(name)} -n ${JSON.stringify(namespace)}`;
      if (invocation.now() - start > timeout) {
        problems.push(`error when evicting ${about}: global timeout reached: ${flags.text('timeout')}`);
        continue;
      }
      if (isLeaving) {
        if (yield* isGone(kubectl, pod)) report({ ...pod, apiVersion: 'v1', kind: 'Pod' }, outcome);
        else next.push(one);
        continue;
      }
      if (invocation.now() < askAt) {
        next.push(one);
        continue;
      }
      if (askAt > start) kubectl.out(`evicting pod ${namespace}/${name}\n`);
      const answer = yield* evict(kubectl, pod);
      if (answer.status < 400) next.push({ ...one, isLeaving: true });
      else if (answer.status === 429) {
        kubectl.err(`error when evicting ${about} (will retry after 5s): ${statusOf(answer).message}\n`);
        next.push({ ...one, askAt: invocation.now() + RETRY_MS });
      } else if (answer.status !== 404) problems.push(`error when evicting ${about}: ${statusOf(answer).message}`);
    }
    rest = next;
    if (rest.length > 0) yield* sleep(invocation, POLL_MS);
  }
  return problems;
}

const pathOf = ({ metadata }: Pod): string => `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;

function evict(kubectl: Kubectl, pod: Pod) {
  const { name, namespace } = pod.metadata;
  const grace = kubectl.flags.number('grace-period') ?? -1;
  const deleteOptions = grace >= 0 ? { gracePeriodSeconds: grace } : {};
  if (kubectl.flags.isOn('disable-eviction'))
    return kubectl.ask({ method: 'DELETE', path: pathOf(pod), body: deleteOptions });
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace }, deleteOptions };
  return kubectl.ask({ method: 'POST', path: `${pathOf(pod)}/eviction`, body });
}

function* isGone(kubectl: Kubectl, pod: Pod): Run<boolean> {
  const answer = yield* kubectl.ask({ method: 'GET', path: pathOf(pod) });
  if (answer.status === 404) return true;
  if (answer.status >= 400) throw wrong(String(statusOf(answer).message));
  return (answer.body as Pod).metadata.uid !== pod.metadata.uid;
}
