/** Which of the calls that are inferred from the apps' configuration cannot succeed, by the objects alone. */
import type { Deployment, Pod, Service } from './api/generated/types.ts';
import { controllerOf, type KubernetesObject } from './api/object.ts';
import type { Template } from './api/pod-template.ts';
import { portsOf } from './api/service-pods.ts';
import { inferCalls } from './calls.ts';
import { isSystemKey, keyOf, splitKey } from './keys.ts';
import { kindsWhere, WORKLOAD_KINDS } from './kinds.ts';
import { type Direction, policiesAgainst } from './network-policies.ts';
import type { ObjectStore } from './object-store.ts';
import { podTemplateOf } from './references.ts';
import { selectsLabels } from './relations.ts';

/** A NetworkPolicy, by its key, that forbids a call or the DNS lookup before it. */
export interface Block {
  readonly because: 'policy' | 'dns';
  readonly policy: string;
}

/** `from` and `service` are keys. With `no-pods`, nothing that the Service selects runs or is meant to. */
export type BrokenCall = { readonly from: string; readonly service: string } & (
  | Block
  | { readonly because: 'no-pods'; readonly policy?: undefined }
);

const CALLERS = [...kindsWhere(({ pods }) => pods === 'replicas' || pods === 'per-node'), 'Pod'];

export function brokenCalls(store: ObjectStore): BrokenCall[] {
  const services = store.list('Service') as readonly Service[];
  const idle = new Set(services.filter((service) => !isSystemKey(keyIn(service)) && isIdle(store, service)).map(keyIn));
  if (idle.size === 0 && store.list('NetworkPolicy').length === 0) return [];
  const callers = CALLERS.flatMap((kind) => store.list(kind)).filter(
    (one) => controllerOf(one) === undefined && !isSystemKey(keyIn(one)) && isMeantToRun(one),
  );
  return callers.flatMap((caller) =>
    inferCalls(store, caller).flatMap(({ service, port }): BrokenCall | [] => {
      const { namespace, name } = splitKey(service);
      const called = store.get('Service', namespace, name) as Service | undefined;
      if (called === undefined) return [];
      const from = keyIn(caller);
      if (idle.has(service)) return { from, service, because: 'no-pods' };
      const callees = workloadsBehind(store, called);
      const blocks = (callees.length > 0 ? callees : [undefined]).map((one) =>
        blockOf(store, caller, one, called, port),
      );
      return blocks[0] === undefined || blocks.includes(undefined) ? [] : { from, service, ...blocks[0] };
    }),
  );
}

const keyIn = ({ kind, metadata }: KubernetesObject): string => keyOf(kind, metadata.namespace, metadata.name);

const isMeantToRun = (object: KubernetesObject): boolean =>
  (object as Deployment).spec?.replicas !== 0 && !/Succeeded|Failed/.test((object as Pod).status?.phase ?? '');

/** The workloads whose pods a Service selects, or else those pods themselves. */
function workloadsBehind(store: ObjectStore, service: Service): KubernetesObject[] {
  const among = (kinds: readonly string[]): KubernetesObject[] =>
    kinds
      .flatMap((kind) => store.list(kind, service.metadata.namespace))
      .filter((one) => isMeantToRun(one) && selectsLabels(service, podTemplateOf(one)?.metadata?.labels));
  const workloads = among(WORKLOAD_KINDS);
  return workloads.length > 0 ? workloads : among(['Pod']);
}

/** Whether a Service selects pods, and none of them runs or is meant to. */
export const isIdle = (store: ObjectStore, service: Service): boolean =>
  Object.keys(service.spec.selector ?? {}).length > 0 &&
  service.spec.type !== 'ExternalName' &&
  workloadsBehind(store, service).length === 0;

/** Only a call that is certain to be blocked counts: a template has no address, so every `ipBlock` is taken to allow it. */
export function blockOf(
  store: ObjectStore,
  caller: KubernetesObject,
  callee: KubernetesObject | undefined,
  service: Service,
  called: number | undefined,
): Block | undefined {
  const [from, to, dns] = [caller, callee, store.get('Deployment', 'kube-system', 'coredns')].map(templateIn);
  if (from === undefined || from.spec?.hostNetwork) return undefined;
  const against = (direction: Direction, pod: Template, other: Template, port: number, protocol: string) => {
    const connection = { port, protocol: protocol.toLowerCase(), other: () => other, isIn: () => true };
    const [name] = policiesAgainst(store, direction, pod, connection) ?? [];
    return name && keyOf('NetworkPolicy', pod.metadata?.namespace, name);
  };
  const between = (other: Template, port: number, protocol: string): string | undefined =>
    against('Egress', from, other, port, protocol) ?? against('Ingress', other, from, port, protocol);
  const ports = service.spec.ports?.filter(({ port }) => called === undefined || port === called);
  const verdicts =
    to &&
    portsOf({ ...service, spec: { ports } }, to as Pod).map(({ port = 0, protocol = 'TCP' }) =>
      between(to, port, protocol),
    );
  if (verdicts?.[0] !== undefined && !verdicts.includes(undefined)) return { because: 'policy', policy: verdicts[0] };
  const policy = dns && !/^(Default|None)$/.test(from.spec?.dnsPolicy ?? '') && between(dns, 53, 'UDP');
  return policy ? { because: 'dns', policy } : undefined;
}

function templateIn(workload: KubernetesObject | undefined): Template | undefined {
  const template = workload && podTemplateOf(workload);
  return template && { ...template, metadata: { ...template.metadata, namespace: workload.metadata.namespace } };
}
