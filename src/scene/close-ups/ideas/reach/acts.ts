import type { Deployment, Service } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { Passage } from '../../../../model/pictures/reach.ts';
import type { Act } from '../../../../model/protocol/act.ts';
import { selects } from '../../../kit/apps.ts';
import { patch } from '../../../kit/sheet/acts.ts';
import { apply } from '../../../kit/sheet/examples.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { ownObjects } from '../../../kit/sheet/subjects.ts';
import { type Party, wallOf } from './parties.ts';

export const TRIAL = 'trial';

/** By the name of its Service, as an app would call it, or else by its address. */
export function connect(sheet: Sheet, from: Party, to: Party, { open, closed }: Passage): Act {
  const { metadata, spec } =
    ownObjects<Service>(sheet, 'Service').find((one) => selects(one, to.app) && one.spec.clusterIP !== 'None') ?? {};
  const address = metadata
    ? `${metadata.name}.${metadata.namespace}:${spec?.ports?.[0]?.port}`
    : `${to.pod.status?.podIP}:${open[0] ?? closed[0]}`;
  return {
    act: 'ask',
    users: { name: TRIAL, from: from.key, to: `http://${address}`, times: 3, perSecond: 3, patienceMs: 2_000 },
  };
}

export const policy = (name: string, spec: object, namespace = 'default'): object => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: name.slice(0, 200), namespace },
  spec,
});

export const inNamespace = (name: string): object => ({ matchLabels: { 'kubernetes.io/metadata.name': name } });

export const TO_DNS = {
  to: [{ namespaceSelector: inNamespace('kube-system') }],
  ports: ['UDP', 'TCP'].map((protocol) => ({ port: 53, protocol })),
};

const selectorFor = ({ app, pod }: Party): object =>
  (app.object as Deployment).spec?.selector ?? { matchLabels: pod.metadata.labels };

const peer = (party: Party, seenFrom: Party): object => ({
  podSelector: selectorFor(party),
  ...(party.namespace !== seenFrom.namespace && { namespaceSelector: inNamespace(party.namespace) }),
});

const policyFor = (party: Party, name: string, spec: object): Act =>
  apply(policy(name, { podSelector: selectorFor(party), ...spec }, party.namespace));

export const buildWall = (party: Party): Act => policyFor(party, `protect-${party.name}`, { policyTypes: ['Ingress'] });

/** The wall that the reader has built gets another rule. Policies of others are left alone, and get a neighbour. */
export function openGate(sheet: Sheet, gate: 'in' | 'out' | 'dns', from: Party, to: Party): Act {
  const own = wallOf(sheet, to, 'Ingress').find(({ metadata }) => metadata.name === `protect-${to.name}`);
  if (gate === 'in' && own)
    return patch(
      keyIn(own),
      { spec: { ingress: [...(own.spec?.ingress ?? []), { from: [peer(from, to)] }] } },
      'merge',
    );
  const caller = from.namespace === to.namespace ? from.name : `${from.namespace}-${from.name}`;
  if (gate === 'in') return policyFor(to, `${to.name}-from-${caller}`, { ingress: [{ from: [peer(from, to)] }] });
  const [name, rule] = gate === 'dns' ? ['dns', TO_DNS] : [to.name, { to: [peer(to, from)] }];
  return policyFor(from, `${from.name}-to-${name}`, { policyTypes: ['Egress'], egress: [rule] });
}
