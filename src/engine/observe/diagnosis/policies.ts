/** A NetworkPolicy that blocks a call, with what its rules allow instead. */
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  Pod,
  Service,
} from '../../../model/api/generated/types.ts';
import type { Template } from '../../../model/api/pod-template.ts';
import { portsOf } from '../../../model/api/service-pods.ts';
import { templateIn } from '../../../model/apps/blocked-calls.ts';
import {
  type Direction,
  idlePoliciesIn,
  isPeerOf,
  policiesOf,
  rulesOf,
  takes,
} from '../../../model/network/network-policies.ts';
import { proxiesOf } from '../../../model/network/routes.ts';
import { workloadsBehind } from '../../../model/network/service-workloads.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import type { FindingFact } from '../../../words/facts.ts';
import { type Cause, nameOf, selectorText, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';

const MOST_PEERS = 3;

/** All three are keys. `from` is a workload or a route, and undefined for callers outside the cluster. */
export function blockedBy(exam: Examination, subject: string, from: string | undefined, service: string): Cause {
  const fact = { say: 'policy-blocks', policy: nameOf(subject), service: nameOf(service) } as const;
  if (from === undefined) return { subject, fact };
  const allowed = whatItAllows(exam, subject, from, service);
  return {
    subject,
    fact: { ...fact, app: titleOf(from) },
    details: allowed.length > 0 ? allowed : idleBeside(exam, subject),
  };
}

function whatItAllows(exam: Examination, key: string, from: string, service: string): FindingFact[] {
  const policy = exam.object<NetworkPolicy>(key);
  const called = exam.object<Service>(service);
  const source = exam.object(from);
  if (policy === undefined || called === undefined || source === undefined) return [];
  const caller = templateIn(source) ?? templateIn(proxiesOf(exam.store, source)[0]);
  const callee = templateIn(workloadsBehind(exam.store, called)[0]);
  if (caller === undefined || callee === undefined) return [];
  const governs = (direction: Direction, pod: Template): boolean =>
    policiesOf(exam.store, direction, pod).some((one) => keyIn(one) === key);
  const call = { exam, policy, called, callee };
  return [
    ...(governs('Egress', caller) ? mismatchOf(call, 'Egress', callee) : []),
    ...(governs('Ingress', callee) ? mismatchOf(call, 'Ingress', caller) : []),
  ].slice(0, 1);
}

interface Call {
  readonly exam: Examination;
  readonly policy: NetworkPolicy;
  readonly called: Service;
  readonly callee: Template;
}

/** Empty if the policy has no rules for that direction, or if one of them may allow the call. */
function mismatchOf({ exam, policy, called, callee }: Call, direction: Direction, other: Template): FindingFact[] {
  const own = policy.metadata.namespace ?? '';
  const rules = rulesOf(policy, direction);
  const isOther = (peer: NetworkPolicyPeer): boolean => !peer.ipBlock && isPeerOf(exam.store, peer, own, other);
  const targets = portsOf(called, callee as Pod);
  const takesTarget = (allowed: NetworkPolicyPort): boolean =>
    targets.some(({ port = 0, protocol = 'TCP' }) =>
      takes(allowed, { port, protocol: protocol.toLowerCase() }, callee),
    );
  const forPods = rules.filter(({ peers }) => peers.length === 0 || peers.some(isOther));
  const forPort = rules.filter(({ ports }) => ports.length === 0 || ports.some(takesTarget));
  if (rules.length === 0 || targets.length === 0 || forPods.some((rule) => forPort.includes(rule))) return [];
  // A rule for anybody, such as one for DNS, was less likely meant for this call than one with the right port.
  const isPortWrong = forPods.some(({ peers }) => peers.length > 0 || forPort.length === 0);
  if (isPortWrong) {
    const allowed = portsText(forPods.flatMap(({ ports }) => ports));
    return [{ say: 'policy-ports', service: nameOf(keyIn(called)), allowed, ports: portsText(targets) }];
  }
  const home = other.metadata?.namespace === own ? undefined : own;
  const meant = forPort.length > 0 ? forPort : rules;
  const all = [...new Set(meant.flatMap(({ peers }) => peers.map((peer) => peerText(peer, home))))];
  const peers = all.slice(0, MOST_PEERS).join('; ') + (all.length > MOST_PEERS ? '; …' : '');
  return [{ say: 'policy-peers', isIngress: direction === 'Ingress', peers }];
}

/** A policy that allows something, but to no pod, may be the exception that somebody meant to make. */
function idleBeside(exam: Examination, key: string): FindingFact[] {
  const idle = idlePoliciesIn(exam.store, splitKey(key).namespace).find(
    (one) => keyIn(one) !== key && (one.spec?.ingress?.length || one.spec?.egress?.length),
  );
  return idle
    ? [{ say: 'policy-idle', policy: nameOf(keyIn(idle)), selector: selectorText(idle.spec?.podSelector) }]
    : [];
}

/** `home` is the policy's namespace, if it is worth saying that a podSelector alone means only that. */
function peerText({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer, home: string | undefined): string {
  if (ipBlock?.except?.length) return `ipBlock ${ipBlock.cidr} (except: ${ipBlock.except.join(', ')})`;
  if (ipBlock) return `ipBlock ${ipBlock.cidr}`;
  const parts: string[] = [];
  if (namespaceSelector) parts.push(`namespaceSelector ${selectorText(namespaceSelector) || '{}'}`);
  else if (home) parts.push(`Namespace ${home}`);
  if (podSelector) parts.push(`podSelector ${selectorText(podSelector) || '{}'}`);
  return parts.join(' + ');
}

function portsText(ports: readonly NetworkPolicyPort[]): string {
  const texts = ports.map(({ port = '*', endPort, protocol = 'TCP' }) => {
    const range = endPort ? `${port}–${endPort}` : `${port}`;
    return protocol === 'TCP' ? range : `${range}/${protocol}`;
  });
  return [...new Set(texts)].join(', ');
}
