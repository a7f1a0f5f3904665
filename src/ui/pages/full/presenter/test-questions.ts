/** For tests: what students ask about a shop with three replicas on three workers, and what a real cluster answers. */
import type { Act } from '../../../../model/protocol/act.ts';
import type { Fault } from '../../../../model/state/faults.ts';

/** How many of the users' requests are answered. `some` is clearly fewer than all, and clearly more than none. */
export type Share = 'all' | 'some' | 'none';

/**
 * A command, an act, a component whose replicas all stop, or seconds that pass. A share holds for the requests of those
 * seconds. `$entry` is the worker at which users come in, `$other` and `$third` are the others, and `$pod` runs on `$other`.
 */
export type Step = string | Act | { readonly stop: string } | readonly [seconds: number, served?: Share];

export interface Question {
  readonly whatIf: string;
  readonly steps: readonly Step[];
  /** Commands that are run at the end, each with what it prints. */
  readonly prints?: Readonly<Record<string, RegExp>>;
}

const PLANE = 'kind-control-plane';
const HEAL: Act = { act: 'heal' };

const inject = (fault: Fault): Act => ({ act: 'inject', fault });
const powerOff = (target: string): Act => inject({ kind: 'node-power-off', target });
const stop = (component: string): Step => ({ stop: component });
const cutOff = (...target: string[]): Act => inject({ kind: 'partition', target, to: PLANE });
const scaleTo = (replicas: number): string => `kubectl scale deployment shop --replicas=${replicas}`;
const setType = (type: string): string => `kubectl patch service shop -p '{"spec":{"type":"${type}"}}'`;

const PODS = 'kubectl get pods -l app=shop --no-headers';
const SHOP = 'kubectl get deployment shop --no-headers';
const THREE_READY = { [SHOP]: / 3\/3 / };
const NO_API = { [PODS]: /refused|Unable to connect|timeout|timed out/i };
const podsOn = (node: string): string => `${PODS} --field-selector spec.nodeName=${node}`;
const lines = (count: number, containing: string): RegExp => new RegExp(`(.*${containing}.*\\s*){${count}}`);

const OF_CONTROL_PLANE: readonly Question[] = [
  { whatIf: 'the control-plane machine loses power', steps: [powerOff(PLANE), [400, 'all']], prints: NO_API },
  { whatIf: 'the API server stops', steps: [stop('apiserver'), [120, 'all']], prints: NO_API },
  {
    whatIf: 'etcd stops',
    steps: [stop('etcd'), [120, 'all']],
    prints: { [scaleTo(4)]: /error|refused|Unable to connect/i },
  },
  {
    whatIf: 'the scheduler stops, and we scale up',
    steps: [stop('scheduler'), scaleTo(5), [60, 'all']],
    prints: { [SHOP]: / 3\/5 /, [`${PODS} --field-selector status.phase=Pending`]: lines(2, 'Pending') },
  },
  {
    whatIf: 'the controller manager stops, and we scale up',
    steps: [stop('controller-manager'), scaleTo(5), [60, 'all']],
    prints: { [`${PODS} | wc -l`]: /^\s*3\s*$/ },
  },
  {
    // Nothing replaces the pod, and nothing takes its address out of the EndpointSlice.
    whatIf: 'the controller manager stops, and a pod is deleted',
    steps: [stop('controller-manager'), 'kubectl delete pod $pod', [40], [60, 'some']],
    prints: { [`${PODS} | wc -l`]: /^\s*2\s*$/ },
  },
  {
    whatIf: 'the control plane is off, and a worker loses power',
    steps: [powerOff(PLANE), powerOff('$other'), [400], [60, 'some']],
  },
  {
    whatIf: 'the control plane is off, and a container crashes',
    steps: [powerOff(PLANE), inject({ kind: 'container-crash', target: 'default/$pod' }), [30], [30, 'all']],
  },
  {
    whatIf: 'the control plane returns after two minutes',
    steps: [powerOff(PLANE), [120, 'all'], HEAL, [120, 'all']],
    prints: { ...THREE_READY, [PODS]: lines(3, 'Running +0 ') },
  },
  {
    // The control plane takes the pods for lost, but no worker hears of that.
    whatIf: 'every worker is cut off from the control plane',
    steps: [cutOff('$entry', '$other', '$third'), [180, 'all']],
    prints: { 'kubectl get nodes $entry $other $third': lines(3, 'NotReady') },
  },
];

const OF_NODES: readonly Question[] = [
  {
    whatIf: 'the worker at which users come in loses power',
    steps: [powerOff('$entry'), [35, 'some'], [30], [60, 'all']],
    prints: { [SHOP]: / 2\/3 /, 'kubectl get node $entry': /NotReady/ },
  },
  {
    whatIf: 'another worker loses power',
    steps: [powerOff('$other'), [35, 'some'], [30], [200, 'all']],
    prints: { [SHOP]: / 2\/3 /, [`${PODS} | wc -l`]: /^\s*3\s*$/ },
  },
  {
    whatIf: 'a worker stays off for seven minutes',
    steps: [powerOff('$other'), [400], [20, 'all']],
    prints: { ...THREE_READY, [podsOn('$other')]: /Terminating/ },
  },
  {
    whatIf: 'the worker at which users come in is off for only 20 seconds',
    steps: [powerOff('$entry'), [20, 'some'], HEAL, [60], [30, 'all']],
    prints: { ...THREE_READY, [podsOn('$entry')]: /Running +1 / },
  },
  {
    whatIf: 'two of the three workers lose power',
    steps: [powerOff('$entry'), powerOff('$other'), [35, 'some'], [30], [60, 'all']],
    prints: { [SHOP]: / 1\/3 / },
  },
  {
    whatIf: 'every worker loses power',
    steps: [powerOff('$entry'), powerOff('$other'), powerOff('$third'), [90, 'none']],
  },
  {
    whatIf: 'the worker at which users come in is cut off from the control plane',
    steps: [cutOff('$entry'), [180, 'all']],
    prints: { 'kubectl get node $entry': /NotReady/ },
  },
  {
    whatIf: 'another worker is cut off from the control plane for seven minutes',
    steps: [cutOff('$other'), [300, 'all'], [100], [20, 'all']],
    prints: { ...THREE_READY, [podsOn('$other')]: /Terminating/ },
  },
  {
    whatIf: 'a kubelet stops',
    steps: [inject({ kind: 'kubelet-stop', target: '$entry' }), [120, 'all']],
    prints: { 'kubectl get node $entry': /NotReady/ },
  },
  {
    whatIf: 'the worker at which users come in is drained',
    steps: ['kubectl drain $entry --ignore-daemonsets', [30], [30, 'all']],
    prints: { ...THREE_READY, [podsOn('$entry')]: /No resources found/ },
  },
  {
    whatIf: 'a worker is cordoned',
    steps: ['kubectl cordon $entry', [60, 'all']],
    prints: { [podsOn('$entry')]: /Running/ },
  },
  { whatIf: 'kube-proxy stops', steps: [inject({ kind: 'kube-proxy-stop', target: '$entry' }), [120, 'all']] },
  {
    whatIf: 'kube-proxy stops where users come in, and we scale down',
    steps: [inject({ kind: 'kube-proxy-stop', target: '$entry' }), [5], scaleTo(2), [40], [60, 'some']],
  },
];

const OF_THE_SHOP: readonly Question[] = [
  { whatIf: 'a pod is deleted', steps: ['kubectl delete pod $pod', [30], [30, 'all']], prints: THREE_READY },
  { whatIf: 'we scale to zero', steps: [scaleTo(0), [40], [20, 'none']] },
  {
    whatIf: 'the new image does not exist',
    steps: ['kubectl set image deployment shop shop=orrery/shop:no-such-tag', [120, 'all']],
    prints: { [SHOP]: / 3\/3 +1 /, [PODS]: /ImagePullBackOff|ErrImagePull/ },
  },
  {
    whatIf: 'the selector of the Service is mistyped',
    steps: ['kubectl set selector service shop app=shpo', [5], [20, 'none']],
    prints: THREE_READY,
  },
  // Users outside need no name from the cluster.
  { whatIf: 'CoreDNS is gone', steps: ['kubectl scale deployment coredns -n kube-system --replicas=0', [60, 'all']] },
  // The node port stays open, whether or not a cloud provides the load balancer.
  { whatIf: 'we ask for a load balancer', steps: [setType('LoadBalancer'), [240, 'all']] },
  { whatIf: 'the Service loses its node port', steps: [setType('ClusterIP'), [5], [20, 'none']], prints: THREE_READY },
];

export const QUESTIONS: readonly Question[] = [...OF_CONTROL_PLANE, ...OF_NODES, ...OF_THE_SHOP];
