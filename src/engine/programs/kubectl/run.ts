import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Run } from '../laptop/program.ts';
import { submit } from './create.ts';
import { removeOne } from './delete.ts';
import { type Resource, resourceOf } from './discovery.ts';
import { pairsOf } from './expose.ts';
import { Failure, wrong } from './failure.ts';
import { object as made, needed } from './generate/workloads.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { overridden } from './overrides.ts';
import { defaultContainer, type PodContainer } from './pods.ts';
import { attachTo } from './sessions.ts';
import { follow } from './waiting.ts';
import { type DryRun, dryRunOf, reporterOf } from './writing.ts';

const POLICIES = [
  { flag: 'restart', title: 'restart policy', values: ['Always', 'OnFailure', 'Never'] },
  { flag: 'image-pull-policy', title: 'image pull policy', values: ['Always', 'IfNotPresent', 'Never'] },
];

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/run/run.go */
export function* run(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  const [name = ''] = args;
  const image = needed(kubectl, 'image');
  const restart = flags.text('restart') || (flags.isOn('stdin') ? 'OnFailure' : 'Always');
  const attaches = flags.isOn(flags.has('attach') ? 'attach' : 'stdin');
  const dryRun = dryRunOf(kubectl);
  check(kubectl, attaches, dryRun);
  const report = yield* reporterOf(kubectl, dryRun);
  const pod = yield* submit(kubectl, overridden(kubectl, podFor(kubectl, name, image, restart)), dryRun);
  const service = flags.isOn('expose') && (yield* submit(kubectl, serviceFor(kubectl, name), dryRun));
  const isPodFirst = kubectl.has('KubectlRunValidation');
  if (service && !isPodFirst) {
    report(service, 'created');
    if (flags.text('output') === 'yaml') kubectl.out('---\n');
  }
  if (!attaches) {
    report(pod, 'created');
    if (service && isPodFirst) report(service, 'created');
    return 0;
  }
  try {
    yield* attachWhenReady(kubectl, pod as unknown as Pod);
    return restart === 'Always' || flags.isOn('leave-stdin-open') ? 0 : yield* exitOf(kubectl, pod, restart);
  } finally {
    if (flags.isOn('rm')) yield* discard(kubectl, pod);
  }
}

function check(kubectl: Kubectl, attaches: boolean, dryRun: DryRun): void {
  const { flags, args } = kubectl;
  const isReworded = kubectl.has('KubectlRunValidation');
  const refusal = (message: string): Failure => (isReworded ? wrong(message) : kubectl.usage(message));
  if (args.length === 0 || flags.dash === 0) throw refusal('NAME is required for run');
  const image = flags.text('image');
  if (!/^[\w][\w.:/@-]*$/.test(image))
    throw wrong(`${isReworded ? 'invalid' : 'Invalid'} image name ${JSON.stringify(image)}: invalid reference format`);
  if (flags.isOn('tty') && !flags.isOn('stdin'))
    throw refusal('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.isOn('expose') && !flags.has('port')) throw refusal('--port must be set when exposing a service');
  if (isReworded && !/^([-+]?\d+)?$/.test(flags.text('port'))) throw refusal('--port must be a number');
  for (const { flag, title, values } of POLICIES) {
    const choices = isReworded ? `, valid values are: ${values.join(', ')}` : '';
    if (!['', ...values].includes(flags.text(flag))) throw refusal(`invalid ${title}: ${flags.text(flag)}${choices}`);
  }
  if (!attaches && flags.isOn('rm')) throw refusal('--rm should only be used for attached containers');
  if (attaches && dryRun !== 'none')
    throw refusal(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
}

const logPath = ({ metadata }: Pod): string => `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log`;

/** Waits for the pod to run, and attaches to it. If it has already ended, prints its log. */
function* attachWhenReady(kubectl: Kubectl, pod: Pod): Run<void> {
  const running = yield* untilPod(kubectl, pod, ({ status }) => {
    const isReady = status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
    return isOver(status?.phase) || (status?.phase === 'Running' && isReady === true);
  });
  const chosen = defaultContainer(running, () => {});
  const hasEnded = isOver(running.status?.phase);
  let sinceTime: string | undefined;
  if (!hasEnded && kubectl.has('KubectlLogsBeforeAttach')) {
    const query = { container: chosen.container.name };
    const answer = yield* kubectl.ask({ method: 'GET', path: logPath(running), query });
    if (answer.status >= 400) kubectl.err(`warning: couldn't fetch pre-attach logs: ${statusOf(answer).message}\n`);
    else {
      kubectl.out(String(answer.body));
      if (kubectl.has('KubectlRunValidation')) sinceTime = toRFC3339(kubectl.invocation.now());
    }
  }
  yield* attachOrShowLog(kubectl, running, chosen, hasEnded, sinceTime);
}

/** Attaches to a container, or prints its log when that is too late. */
export function* attachOrShowLog(
  kubectl: Kubectl,
  running: Pod,
  chosen: PodContainer,
  hasEnded: boolean,
  sinceTime?: string,
): Run<void> {
  if (!hasEnded) {
    try {
      yield* attachTo(kubectl, running, chosen);
      return;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      const why = error.message.replace(/^error: /, '');
      kubectl.err(`warning: couldn't attach to pod/${running.metadata.name}, falling back to streaming logs: ${why}\n`);
    }
  }
  const query = { container: chosen.container.name, ...(sinceTime && { sinceTime }) };
  kubectl.out(yield* kubectl.get<string>(logPath(running), query));
}

const isOver = (phase = ''): boolean => phase === 'Succeeded' || phase === 'Failed';

/** Watches a pod until it is as wanted. */
export function* untilPod(
  kubectl: Kubectl,
  { metadata }: Pick<Pod, 'metadata'>,
  isMet: (pod: Pod) => boolean,
): Run<Pod> {
  const resource = (yield* resourceOf(kubectl, 'v1', 'Pod')) as Resource;
  const { name, namespace = '' } = metadata;
  const timeout = kubectl.flags.duration('pod-running-timeout');
  const look = (pod: unknown): Pod | Failure | undefined => {
    if (pod === undefined) return new Failure(`Error from server (NotFound): pods ${JSON.stringify(name)} not found`);
    return isMet(pod as Pod) ? (pod as Pod) : undefined;
  };
  const pod = yield* follow(kubectl, { resource, namespace, name }, look, timeout);
  if (pod === undefined) throw wrong('timed out waiting for the condition');
  if (pod instanceof Failure) throw pod;
  return pod;
}

/** The exit code of a pod that is not started again. */
function* exitOf(kubectl: Kubectl, pod: Pick<Pod, 'metadata'>, restart: string): Run {
  const { status, metadata } = yield* untilPod(kubectl, pod, ({ status }) =>
    restart === 'Never' ? isOver(status?.phase) : status?.phase === 'Succeeded',
  );
  if (status?.phase === 'Succeeded') return 0;
  const about = `pod ${metadata.namespace}/${metadata.name}`;
  const { exitCode = 0, reason = '', message = '' } = status?.containerStatuses?.[0]?.state?.terminated ?? {};
  if (exitCode === 0) throw wrong(`${about} failed with unknown exit code`);
  throw new Failure(`${about} terminated (${reason})\n${message}`, exitCode);
}

/** Deletes the pod, for `--rm`. */
function* discard(kubectl: Kubectl, { metadata }: KubernetesObject): Run<void> {
  const resource = yield* resourceOf(kubectl, 'v1', 'Pod');
  if (resource === undefined) return;
  const { name, namespace = '' } = metadata;
  const quiet = kubectl.flags.isOn('quiet');
  try {
    yield* removeOne(
      kubectl,
      { resource, namespace, name },
      { grace: -1, cascade: 'Background', dryRun: 'none', quiet },
    );
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
  }
}

/** Source: pkg/generate/versioned/run.go */
function podFor({ flags, args }: Kubectl, name: string, image: string, restartPolicy: string): KubernetesObject {
  const words = args.slice(1);
  const env = flags.texts('env').map((text) => {
    const equals = text.indexOf('=');
    if (equals < 1) throw wrong(`invalid env: ${text}`);
    return { name: text.slice(0, equals), value: text.slice(equals + 1) };
  });
  const isInteractive = flags.isOn('stdin');
  const port = flags.text('port');
  const container = {
    ...(words.length > 0 && { [flags.isOn('command') ? 'command' : 'args']: words }),
    ...(env.length > 0 && { env }),
    image,
    ...(flags.has('image-pull-policy') && { imagePullPolicy: flags.text('image-pull-policy') }),
    name,
    ...(port !== '' && { ports: [{ containerPort: Number(port) }] }),
    resources: {},
    ...(flags.isOn('privileged') && { securityContext: { privileged: true } }),
    ...(isInteractive && { stdin: true, ...(!flags.isOn('leave-stdin-open') && { stdinOnce: true }) }),
    ...(flags.isOn('tty') && { tty: true }),
  };
  const labels = flags.has('labels') ? pairsOf(flags.text('labels')) : { run: name };
  const annotations = Object.fromEntries(flags.texts('annotations').map((text) => text.split(/=([\s\S]*)/, 2)));
  const metadata = { name, labels, ...(Object.keys(annotations).length > 0 && { annotations }) };
  const spec = { containers: [container], dnsPolicy: 'ClusterFirst', restartPolicy };
  return { ...made('v1', 'Pod', name, { spec, status: {} }), metadata };
}

function serviceFor({ flags }: Kubectl, name: string): KubernetesObject {
  const port = Number(flags.text('port'));
  const selector = flags.has('labels') ? pairsOf(flags.text('labels')) : { run: name };
  const spec = { ports: [{ port, protocol: 'TCP', targetPort: port }], selector };
  const service = made('v1', 'Service', name, { spec, status: { loadBalancer: {} } });
  return flags.has('labels') ? { ...service, metadata: { name, labels: selector } } : service;
}
