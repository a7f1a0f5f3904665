import type { Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { submit } from './create.ts';
import { removeOne } from './delete.ts';
import { type Resource, resourceOf } from './discovery.ts';
import { pairsOf } from './expose.ts';
import { Failure, wrong } from './failure.ts';
import { object as made, needed } from './generate/workloads.ts';
import type { Kubectl } from './kubectl.ts';
import { overridden } from './overrides.ts';
import { defaultContainer, type PodContainer } from './pods.ts';
import { attachTo } from './sessions.ts';
import { follow } from './waiting.ts';
import { dryRunOf, reporterOf } from './writing.ts';

const RESTARTS = ['Always', 'OnFailure', 'Never'];

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/run/run.go */
export function* run(kubectl: Kubectl): Run {
  const { flags, args } = kubectl;
  const [name] = args;
  const image = needed(kubectl, 'image');
  if (name === undefined || flags.dash === 0) throw kubectl.usage('NAME is required for run');
  if (!/^[\w][\w.:/@-]*$/.test(image))
    throw wrong(`Invalid image name ${JSON.stringify(image)}: invalid reference format`);
  const isInteractive = flags.isOn('stdin');
  if (flags.isOn('tty') && !isInteractive)
    throw kubectl.usage('-i/--stdin is required for containers with -t/--tty=true');
  if (flags.isOn('expose') && !flags.has('port')) throw kubectl.usage('--port must be set when exposing a service');
  const restart = flags.text('restart');
  if (!RESTARTS.includes(restart)) throw kubectl.usage(`invalid restart policy: ${restart}`);
  const attaches = flags.has('attach') ? flags.isOn('attach') : isInteractive;
  if (!attaches && flags.isOn('rm')) throw kubectl.usage('--rm should only be used for attached containers');
  const dryRun = dryRunOf(kubectl);
  if (attaches && dryRun !== 'none')
    throw kubectl.usage(
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  const report = yield* reporterOf(kubectl, dryRun);
  const pod = yield* submit(kubectl, overridden(kubectl, podFor(kubectl, name, image, restart)), dryRun);
  if (flags.isOn('expose')) {
    const service = yield* submit(kubectl, serviceFor(kubectl, name), dryRun);
    report(service, 'created');
    if (flags.text('output') === 'yaml') kubectl.out('---\n');
  }
  if (!attaches) {
    report(pod, 'created');
    return 0;
  }
  try {
    yield* sitDown(kubectl, pod as unknown as Pod);
    return restart === 'Always' || flags.isOn('leave-stdin-open') ? 0 : yield* exitOf(kubectl, pod, restart);
  } finally {
    if (flags.isOn('rm')) yield* discard(kubectl, pod);
  }
}

const PODS = '/api/v1/namespaces/';

/** Waits for the pod to run, and attaches to it; of one that is over already the log is left. */
function* sitDown(kubectl: Kubectl, pod: Pod): Run<void> {
  const running = yield* untilPod(kubectl, pod, ({ status }) => {
    const isReady = status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
    return isOver(status?.phase) || (status?.phase === 'Running' && isReady === true);
  });
  yield* attachOrShowLog(
    kubectl,
    running,
    defaultContainer(running, () => {}),
    isOver(running.status?.phase),
  );
}

/** Attaches to a container, or prints its log when that is too late. */
export function* attachOrShowLog(kubectl: Kubectl, running: Pod, chosen: PodContainer, hasEnded: boolean): Run<void> {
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
  const { namespace, name } = running.metadata;
  kubectl.out(yield* kubectl.get<string>(`${PODS}${namespace}/pods/${name}/log`, { container: chosen.container.name }));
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

/** `--rm`: the pod was for this once. */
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
  return made('v1', 'Service', name, { spec, status: { loadBalancer: {} } });
}
