import type { Node } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { bytes, cpuMillis } from '../../../model/api/quantity.ts';
import type { Run } from '../laptop/program.ts';
import { resources } from './discovery.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';
import { align, GET_TABS } from './print/tab-writer.ts';

const METRICS = '/apis/metrics.k8s.io/v1beta1';

type Usage = Readonly<Record<string, string>>;

interface Metrics extends KubernetesObject {
  readonly usage?: Usage;
  readonly containers?: readonly { readonly name: string; readonly usage: Usage }[];
}

const sum = (parts: readonly { readonly usage?: Usage }[]) => ({
  cpu: parts.reduce((total, { usage }) => total + cpuMillis(usage?.cpu), 0),
  memory: parts.reduce((total, { usage }) => total + bytes(usage?.memory), 0),
});
const totalOf = (one: Metrics) => sum(one.containers ?? [one]);
const cells = ({ cpu, memory }: ReturnType<typeof sum>): [string, string] => [
  `${cpu}m`,
  `${Math.floor(memory / 2 ** 20)}Mi`,
];

/** What a metrics server has measured, where there is one. Source: staging/src/k8s.io/kubectl/pkg/cmd/top, pkg/metricsutil */
export function* top(kubectl: Kubectl): Run {
  const { flags, args, command } = kubectl;
  if (!['', 'cpu', 'memory'].includes(flags.text('sort-by'))) throw wrong('--sort-by accepts only cpu or memory');
  if (args.length > 0 && flags.has('selector')) throw wrong('only one of NAME or --selector can be provided');
  if (!(yield* resources(kubectl, true)).some(({ group }) => group === 'metrics.k8s.io'))
    throw wrong('Metrics API not available');
  const rows = yield* (command === 'top node' ? nodeRows : podRows)(kubectl);
  kubectl.out(
    align(
      rows
        .slice(flags.isOn('no-headers') ? 1 : 0)
        .map((row) => `${row.join('\t')}\t\n`)
        .join(''),
      GET_TABS,
    ),
  );
  return 0;
}

function* read<Item>(
  kubectl: Kubectl,
  path: string,
  fieldSelector = kubectl.flags.text('field-selector'),
): Run<readonly Item[]> {
  const { args, flags } = kubectl;
  if (args[0] !== undefined) return [yield* kubectl.get<Item>(`${path}/${args[0]}`)];
  return (yield* kubectl.get<{ items: Item[] }>(path, {
    labelSelector: flags.text('selector'),
    fieldSelector,
  })).items;
}

const keyOf = ({ metadata }: Metrics): string => `${metadata.namespace} ${metadata.name}`;

function* selected(kubectl: Kubectl, path: string): Run<readonly Metrics[]> {
  if (!kubectl.flags.has('field-selector') || !kubectl.has('KubectlTopFieldSelector'))
    return yield* read<Metrics>(kubectl, METRICS + path);
  const all = yield* read<Metrics>(kubectl, METRICS + path, '');
  const pods = new Set((yield* read<Metrics>(kubectl, `/api/v1${path}`)).map(keyOf));
  return all.filter((one) => pods.has(keyOf(one)));
}

function* measured(kubectl: Kubectl, path: string): Run<readonly Metrics[]> {
  const by = kubectl.flags.text('sort-by') as '' | 'cpu' | 'memory';
  return (yield* selected(kubectl, path)).toSorted(
    (a, b) => (by && totalOf(b)[by] - totalOf(a)[by]) || (keyOf(a) < keyOf(b) ? -1 : 1),
  );
}

function* nodeRows(kubectl: Kubectl): Run<string[][]> {
  const metrics = yield* measured(kubectl, '/nodes');
  if (metrics.length === 0) throw wrong('metrics not available yet');
  const nodes = new Map(
    (yield* read<Node>(kubectl, '/api/v1/nodes')).map(({ metadata, status }) => [metadata.name, status]),
  );
  const rows = metrics.map((one) => {
    const { name } = one.metadata;
    const room = sum([{ usage: nodes.get(name)?.[kubectl.flags.isOn('show-capacity') ? 'capacity' : 'allocatable'] }]);
    const share = (of: 'cpu' | 'memory'): string => `${Math.floor((100 * totalOf(one)[of]) / room[of])}%`;
    const [cpu, memory] = cells(totalOf(one));
    nodes.delete(name);
    return [name, cpu, share('cpu'), memory, share('memory')];
  });
  const unknown = [...nodes.keys()].map((name) => [name, ...Array<string>(4).fill('<unknown>')]);
  return [['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)'], ...rows, ...unknown];
}

function* podRows(kubectl: Kubectl): Run<string[][]> {
  const { flags } = kubectl;
  const everywhere = flags.isOn('all-namespaces');
  const byContainer = flags.isOn('containers');
  const namespace = yield* kubectl.namespace();
  const path = everywhere ? '/pods' : `/namespaces/${namespace}/pods`;
  const metrics = yield* measured(kubectl, path);
  if (metrics.length === 0) {
    if ((yield* read(kubectl, `/api/v1${path}`)).length > 0) throw wrong('metrics not available yet');
    kubectl.err(everywhere ? 'No resources found\n' : `No resources found in ${namespace} namespace.\n`);
    return [];
  }
  const titles = ['NAMESPACE', ...(byContainer ? ['POD'] : []), 'NAME'];
  const rows = metrics.flatMap(({ metadata, containers = [] }) =>
    (byContainer ? containers.map((one) => [one.name, ...cells(sum([one]))]) : [cells(sum(containers))]).map((rest) => [
      metadata.namespace ?? '',
      metadata.name,
      ...rest,
    ]),
  );
  const total = [['________', '________'], cells(sum(metrics.flatMap(({ containers = [] }) => containers)))];
  const foot = flags.isOn('sum') ? total.map((rest) => [...titles.map(() => ''), ...rest]) : [];
  return [[...titles, 'CPU(cores)', 'MEMORY(bytes)'], ...rows, ...foot].map((row) => row.slice(everywhere ? 0 : 1));
}
