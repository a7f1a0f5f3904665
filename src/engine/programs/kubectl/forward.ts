import type { Pod, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ForwardedTo } from '../../../model/protocol/terminal.ts';
import type { Headers } from '../../os/shell/network.ts';
import { next, type PortReply, type Run, random } from '../laptop/program.ts';
import { wrong } from './failure.ts';
import { type Kubectl, statusOf } from './kubectl.ts';
import { oneNamed, podsOf } from './pods.ts';
import { log } from './verbose.ts';

/** The port itself, or for 0 any. */
function* chosen(port: number): Run<number> {
  return port || 32_768 + Math.floor((yield* random()) * 28_000);
}

const inUse = (port: number): string => `127.0.0.1:${port}: bind: address already in use`;

/** Lets whoever asks a local port speak to the API server as oneself. Source: staging/src/k8s.io/kubectl/pkg/cmd/proxy/proxy.go */
export function* proxy(kubectl: Kubectl): Run {
  const relayAs = yield* kubectl.reach();
  const port = yield* chosen(kubectl.flags.number('port') ?? 0);
  if (!(yield { ask: 'listen', port })) throw wrong(`listen tcp ${inUse(port)}`);
  kubectl.out(`Starting to serve on ${kubectl.flags.text('address')}:${port}\n`);
  for (;;) {
    const happening = yield* next();
    if (happening.type !== 'request') continue;
    const isRejected =
      /^\/api\/.*\/pods\/.*\/(exec|attach)/.test(happening.request.path) && !kubectl.flags.isOn('disable-filter');
    yield {
      ask: 'respond',
      to: happening.from,
      reply: isRejected ? { status: 403, text: 'Forbidden\n' } : { relayAs },
    };
  }
}

/** Local ports lead to one pod, also when a Service is named. Source: staging/src/k8s.io/kubectl/pkg/cmd/portforward/portforward.go */
export function* portForward(kubectl: Kubectl): Run {
  const [named, ...pairs] = kubectl.args;
  if (named === undefined || pairs.length === 0)
    throw kubectl.usage('TYPE/NAME and list of ports are required for port-forward');
  const found = yield* oneNamed(kubectl, [named]);
  const pod = (yield* podsOf(kubectl, found, false))[0] as Pod;
  if (pod.status?.phase !== 'Running')
    throw wrong(`unable to forward port because pod is not running. Current status=${pod.status?.phase}`);
  const remotes = yield* listenAll(
    kubectl,
    pairs.map((pair) => portsOf(pair, found.object, pod)),
    { pod: `Pod/${found.namespace}/${pod.metadata.name}`, node: pod.spec.nodeName ?? '' },
  );
  const path = `/api/v1/namespaces/${found.namespace}/pods/${pod.metadata.name}/portforward`;
  for (;;) {
    const happening = yield* next();
    if (happening.type !== 'request') continue;
    const { port, from, request } = happening;
    if (!request.benchmark?.isResumed) kubectl.out(`Handling connection for ${port}\n`);
    if (request.benchmark) {
      const url = { scheme: 'http', host: pod.status?.podIP ?? '', port: remotes.get(port) ?? 0, path: request.path };
      yield { ask: 'respond', to: from, reply: { onNode: pod.spec.nodeName ?? '', url } };
      continue;
    }
    const query = {
      ports: String(remotes.get(port)),
      method: request.method,
      path: request.path,
      host: request.headers.host ?? '',
      more: JSON.stringify({ headers: request.headers, body: request.body, tls: request.tls }),
    };
    const answer = yield* kubectl.ask({ method: 'POST', path, query });
    const { page } = (answer.body ?? {}) as { page?: { status: number; body: string; headers?: Headers } };
    if (page === undefined) {
      const why = `an error occurred forwarding ${port} -> ${query.ports}: ${statusOf(answer).message}`;
      log(kubectl.invocation, 'E', 'portforward.go:424', `"Unhandled Error" err=${JSON.stringify(why)}`);
      throw wrong('lost connection to pod');
    }
    const reply: PortReply = { status: page.status, text: page.body, ...(page.headers && { headers: page.headers }) };
    yield { ask: 'respond', to: from, reply };
  }
}

type Ports = readonly [local: number, remote: number];

function* listenAll(
  kubectl: Kubectl,
  wanted: readonly Ports[],
  forDisplay: ForwardedTo,
): Run<ReadonlyMap<number, number>> {
  const remotes = new Map<number, number>();
  const given = kubectl.flags.has('address') ? kubectl.flags.list('address') : ['localhost'];
  for (const [local, remote] of wanted) {
    const port = yield* chosen(local);
    if (yield { ask: 'listen', port, forDisplay }) {
      remotes.set(port, remote);
      for (const address of given.flatMap((one) => (one === 'localhost' ? ['127.0.0.1', '[::1]'] : one)))
        kubectl.out(`Forwarding from ${address}:${port} -> ${remote}\n`);
    } else
      kubectl.err(
        `Unable to listen on port ${port}: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 ${inUse(port)}]\n`,
      );
  }
  if (remotes.size > 0) return remotes;
  throw wrong(
    `unable to listen on any of the requested ports: [${wanted.map((ports) => `{${ports.join(' ')}}`).join(' ')}]`,
  );
}

/** `8080:80`, `80`, `:80` or `8080:http`. */
function portsOf(pair: string, object: KubernetesObject, pod: Pod): Ports {
  const [remote = '', local] = pair.split(':').reverse();
  if (remote === '') throw wrong('remote port cannot be empty');
  if (!/^\d*$/.test(local ?? '') || Number(local) > 65_535) throw wrong(`error parsing local port '${local}'`);
  const onPod = (port: string | number): number => {
    const found =
      Number(port) ||
      pod.spec.containers.flatMap(({ ports = [] }) => ports).find(({ name }) => name === port)?.containerPort;
    if (found === undefined) throw wrong(`Pod '${pod.metadata.name}' does not have a named port '${port}'`);
    return found;
  };
  if (object.kind !== 'Service') return [Number(local ?? onPod(remote)), onPod(remote)];
  const line = (object as Service).spec.ports?.find(({ name, port }) => name === remote || port === Number(remote));
  if (line === undefined) throw wrong(`Service ${object.metadata.name} does not have a service port ${remote}`);
  return [Number(local ?? line.port), onPod(line.targetPort ?? line.port)];
}
