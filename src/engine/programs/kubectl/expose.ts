import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Run } from '../laptop/program.ts';
import { submit } from './create.ts';
import { at, listAt } from './describe/at.ts';
import { visitAll, wrong } from './failure.ts';
import { type Found, objectsFound } from './found.ts';
import { object as made } from './generate/workloads.ts';
import type { Kubectl } from './kubectl.ts';
import { overridden } from './overrides.ts';
import { recordOf } from './record.ts';
import { dryRunOf, reporterOf } from './writing.ts';

type Texts = Readonly<Record<string, string>>;

const KINDS = ['Deployment', 'Pod', 'ReplicaSet', 'ReplicationController', 'Service'];
const MAX_NAME = 63;

/** Source: staging/src/k8s.io/kubectl/pkg/cmd/expose/expose.go */
export function* expose(kubectl: Kubectl): Run {
  const dryRun = dryRunOf(kubectl);
  const report = yield* reporterOf(kubectl, dryRun);
  const found = yield* objectsFound(kubectl, kubectl.args, { ignoresSelector: true });
  yield* visitAll(found.entries, function* (one) {
    report(yield* submit(kubectl, overridden(kubectl, serviceFor(kubectl, one)), dryRun), 'exposed');
  });
  return 0;
}

interface Port {
  readonly containerPort?: number;
  readonly port?: number;
  readonly protocol?: string;
}

function portsOf(object: KubernetesObject): readonly Port[] {
  if (object.kind === 'Service') return listAt<Port>(object, 'spec.ports');
  const containers = listAt(object, object.kind === 'Pod' ? 'spec.containers' : 'spec.template.spec.containers');
  return containers.flatMap((container) => listAt<Port>(container, 'ports'));
}

function serviceFor(kubectl: Kubectl, { object, resource, name }: Found): KubernetesObject {
  const { flags } = kubectl;
  if (!KINDS.includes(object.kind))
    throw wrong(`cannot expose a ${resource.kind}${resource.group && `.${resource.group}`}`);
  const selector = flags.has('selector') ? pairsOf(flags.text('selector')) : selectorOf(object);
  const known = portsOf(object);
  const isHeadless = flags.text('cluster-ip') === 'None';
  const given = flags.text('port').split(',').filter(Boolean).map(Number);
  const numbers = given.length > 0 ? given : known.map(({ containerPort, port }) => (containerPort ?? port) as number);
  if (numbers.length === 0 && !isHeadless) throw wrong("couldn't find port via --port flag or introspection");
  const target = flags.text('target-port');
  const ports = numbers.map((port, i) => {
    const like = known.find(({ containerPort, port: own }) => (containerPort ?? own) === port);
    const protocol = flags.text('protocol') || like?.protocol || 'TCP';
    const targetPort = target === '' ? port : /^\d+$/.test(target) ? Number(target) : target;
    return { ...(numbers.length > 1 && { name: `port-${i + 1}` }), port, protocol, targetPort };
  });
  const labels = flags.has('labels') ? pairsOf(flags.text('labels')) : object.metadata.labels;
  const type = flags.text('type');
  const spec = {
    ...(flags.has('cluster-ip') && { clusterIP: flags.text('cluster-ip') }),
    ...(flags.has('external-ip') && { externalIPs: [flags.text('external-ip')] }),
    ...(flags.has('load-balancer-ip') && type === 'LoadBalancer' && { loadBalancerIP: flags.text('load-balancer-ip') }),
    ...(ports.length > 0 && { ports }),
    selector,
    ...(flags.has('session-affinity') && { sessionAffinity: flags.text('session-affinity') }),
    ...(type !== '' && { type }),
  };
  const called = flags.text('name') || name.slice(0, MAX_NAME);
  const annotations = recordOf(kubectl);
  const metadata = { name: called, ...(labels && { labels }), ...(annotations && { annotations }) };
  return { ...made('v1', 'Service', called, { spec, status: { loadBalancer: {} } }), metadata };
}

function selectorOf(object: KubernetesObject): Texts {
  const none = (text: string): Error =>
    wrong(`couldn't retrieve selectors via --selector flag or introspection: ${text}`);
  if (object.kind === 'Pod') {
    if (object.metadata.labels === undefined) throw none('the pod has no labels and cannot be exposed');
    return object.metadata.labels;
  }
  const selector = at<Texts & { matchLabels?: Texts; matchExpressions?: readonly unknown[] }>(object, 'spec.selector');
  if (selector?.matchExpressions?.length) throw none("couldn't convert expressions - ");
  const plain = (selector?.matchLabels ?? selector) as Texts | undefined;
  if (plain === undefined) throw none(`${object.kind.toLowerCase()} has no selector set`);
  return plain;
}

/** `a=b,c=d`. */
export function pairsOf(text: string): Texts {
  return Object.fromEntries(
    text.split(',').map((pair) => {
      const [name = '', value, ...more] = pair.split('=');
      if (name === '' || value === undefined || more.length > 0) throw wrong(`unexpected label spec: ${pair}`);
      return [name, value];
    }),
  );
}
