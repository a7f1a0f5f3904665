import type {
  IPBlock,
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicySpec,
} from '../../../model/api/generated/types.ts';
import { checkPortName, checkPortNumber } from '../../../model/api/names.ts';
import { selectorOf, selectorText } from '../../../model/api/selectors.ts';
import { checkLegacyCIDR, isCIDR, isStrictSubset, networkWarnings } from '../ip.ts';
import { fill, mapField, mapShared } from '../share.ts';
import { complain, type Errors, forbidden, invalid, required, unsupported } from '../validation/field.ts';
import { validateLabelSelector } from '../validation/labels.ts';
import { created, NONE } from './columns.ts';
import { kind } from './kind.ts';

export const networkPolicy = kind<NetworkPolicy>('networking.k8s.io/v1', 'NetworkPolicy', {
  plural: 'networkpolicies',
  shortNames: ['netpol'],
  isSeldom: true,
  defaults: (given) => mapField(given, 'spec', defaultSpec),
  hasGeneration: true,
  checks: { create: (errors, { spec }) => validate(errors, spec ?? { podSelector: {} }) },
  warnings: ({ spec }, _old, version) => [
    ...(spec?.ingress ?? []).flatMap(({ from }, i) => rangeWarnings(`spec.ingress[${i}].from`, from, version)),
    ...(spec?.egress ?? []).flatMap(({ to }, i) => rangeWarnings(`spec.egress[${i}].to`, to, version)),
  ],
  columns: {
    names: 'Name,Pod-Selector,Age',
    cells: (given, now) => [
      given.metadata.name,
      selectorText(selectorOf(given.spec?.podSelector)) || NONE,
      created(given, now),
    ],
  },
});

/** Source: pkg/registry/networking/networkpolicy/strategy.go (networkPolicyWarnings) */
function rangeWarnings(at: string, peers: readonly NetworkPolicyPeer[] = [], version?: string): string[] {
  return peers.flatMap(({ ipBlock }, i) =>
    ipBlock === undefined
      ? []
      : [
          ...networkWarnings(`${at}[${i}].ipBlock.cidr`, ipBlock.cidr, version),
          ...(ipBlock.except ?? []).flatMap((range, k) =>
            networkWarnings(`${at}[${i}].ipBlock.except[${k}]`, range, version),
          ),
        ],
  );
}

/** Source: pkg/apis/networking/v1/defaults.go */
function defaultSpec(given: NetworkPolicySpec): NetworkPolicySpec {
  const spec = mapField(
    mapField(given, 'ingress', (rules) => mapShared(rules, defaultPorts)),
    'egress',
    (rules) => mapShared(rules, defaultPorts),
  );
  if (spec.policyTypes?.length) return spec;
  // Whoever lets something out only means to keep the rest in.
  return { ...spec, policyTypes: spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'] };
}

const defaultPorts = <Rule extends { ports?: NetworkPolicyPort[] }>(rule: Rule): Rule =>
  mapField(rule, 'ports', (ports) => mapShared(ports ?? [], (port) => fill(port, { protocol: 'TCP' })));

const TYPES = ['Ingress', 'Egress'];
const PROTOCOLS = ['TCP', 'UDP', 'SCTP'];

/** Source: pkg/apis/networking/validation/validation.go (ValidateNetworkPolicySpec) */
function validate(
  errors: Errors,
  { podSelector, ingress = [], egress = [], policyTypes = [] }: NetworkPolicySpec,
): void {
  validateLabelSelector(errors, 'spec.podSelector', podSelector);
  for (const [index, { ports = [], from = [] }] of ingress.entries())
    validateRule(errors, `spec.ingress[${index}]`, ports, 'from', from);
  for (const [index, { ports = [], to = [] }] of egress.entries())
    validateRule(errors, `spec.egress[${index}]`, ports, 'to', to);
  if (policyTypes.length > TYPES.length)
    invalid(errors, 'spec.policyTypes', policyTypes, 'may not specify more than two policyTypes');
  else
    for (const [index, type] of policyTypes.entries())
      if (!TYPES.includes(type)) unsupported(errors, `spec.policyTypes[${index}]`, type, TYPES);
}

function validateRule(
  errors: Errors,
  at: string,
  ports: readonly NetworkPolicyPort[],
  side: 'from' | 'to',
  peers: readonly NetworkPolicyPeer[],
): void {
  for (const [index, port] of ports.entries()) validatePort(errors, `${at}.ports[${index}]`, port);
  for (const [index, peer] of peers.entries()) validatePeer(errors, `${at}.${side}[${index}]`, peer);
}

function validatePort(errors: Errors, at: string, { protocol, port, endPort }: NetworkPolicyPort): void {
  if (protocol !== undefined && !PROTOCOLS.includes(protocol))
    unsupported(errors, `${at}.protocol`, protocol, PROTOCOLS);
  if (typeof port === 'number') {
    complain(errors, `${at}.port`, port, checkPortNumber(port));
    if (endPort === undefined) return;
    if (endPort < port) invalid(errors, `${at}.endPort`, port, 'must be greater than or equal to `port`');
    complain(errors, `${at}.endPort`, endPort, checkPortNumber(endPort));
    return;
  }
  const why = port === undefined ? '`port` is not specified' : '`port` is non-numeric';
  if (endPort !== undefined) invalid(errors, `${at}.endPort`, endPort, `may not be specified when ${why}`);
  if (port !== undefined) complain(errors, `${at}.port`, port, checkPortName(port));
}

function validatePeer(
  errors: Errors,
  at: string,
  { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer,
): void {
  validateLabelSelector(errors, `${at}.podSelector`, podSelector);
  validateLabelSelector(errors, `${at}.namespaceSelector`, namespaceSelector);
  if (ipBlock !== undefined) validateBlock(errors, `${at}.ipBlock`, ipBlock);
  const hasSelector = podSelector !== undefined || namespaceSelector !== undefined;
  if (!hasSelector && ipBlock === undefined) required(errors, at, 'must specify a peer');
  else if (hasSelector && ipBlock !== undefined) forbidden(errors, at, 'may not specify both ipBlock and another peer');
}

function validateBlock(errors: Errors, at: string, { cidr, except = [] }: IPBlock): void {
  if (cidr === '') {
    required(errors, `${at}.cidr`);
    return;
  }
  complain(errors, `${at}.cidr`, cidr, checkLegacyCIDR(cidr, errors.version));
  if (!isCIDR(cidr)) return;
  for (const [index, range] of except.entries()) {
    complain(errors, `${at}.except[${index}]`, range, checkLegacyCIDR(range, errors.version));
    if (isCIDR(range) && !isStrictSubset(range, cidr))
      invalid(errors, `${at}.except[${index}]`, range, 'must be a strict subset of `cidr`');
  }
}
