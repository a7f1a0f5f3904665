/** Which listeners of a Gateway are valid. Source: kubernetes-sigs/gateway-api apis/v1/gateway_types.go */
import {
  GATEWAY_GROUP,
  type Gateway,
  type Listener,
  type ListenerStatus,
  type ObjectReference,
  type RouteKind,
} from '../../../model/api/gateway.ts';
import type { Secret } from '../../../model/api/generated/types.ts';
import { cached } from '../../os/network/add-on.ts';
import { certificateIn } from '../../os/network/http-proxy/certificates.ts';
import type { ProxyRule } from '../../os/network/proxy-config.ts';
import { type Context, conditionsOf, isPermitted, type Problem, targetOf, type Verdict } from './context.ts';

/** A listener, with the routes that have been attached to it so far. */
export interface CheckedListener {
  readonly listener: Listener;
  readonly supportedKinds: readonly RouteKind[];
  readonly certificates: readonly string[];
  readonly notAccepted?: Problem | undefined;
  readonly unresolved?: Problem | undefined;
  /** The proxy listens for it. */
  readonly isValid: boolean;
  readonly routes: Set<string>;
  readonly rules: ProxyRule[];
}

const HTTP_ROUTE = { group: GATEWAY_GROUP, kind: 'HTTPRoute' };
const isHttp = ({ protocol }: Listener): boolean => protocol === 'HTTP' || protocol === 'HTTPS';

export function checkListener(context: Context, gateway: Gateway, listener: Listener): CheckedListener {
  const { kinds = [] } = listener.allowedRoutes ?? {};
  const isHttpRoute = ({ group = GATEWAY_GROUP, kind }: RouteKind): boolean =>
    group === GATEWAY_GROUP && kind === 'HTTPRoute';
  const supportedKinds = isHttp(listener) && (kinds.length === 0 || kinds.some(isHttpRoute)) ? [HTTP_ROUTE] : [];
  const other = kinds.find((one) => !isHttpRoute(one));
  const wrongKind = other && {
    reason: 'InvalidRouteKinds',
    message: `${other.kind} is not supported, kind must be HTTPRoute`,
  };
  const references = listener.protocol === 'HTTPS' ? (listener.tls?.certificateRefs ?? []) : [];
  const found = references.map((reference) => certificateOf(context, gateway, reference));
  const certificates = found.filter((one) => typeof one === 'string');
  const lacksCertificate = listener.protocol === 'HTTPS' && certificates.length === 0;
  const noCertificate = {
    reason: 'InvalidCertificateRef',
    message: 'Listener must have at least 1 TLS certificate ref',
  };
  const unresolved = found.find((one) => typeof one !== 'string') ?? (lacksCertificate ? noCertificate : wrongKind);
  const notAccepted = objectionTo(gateway, listener);
  const isValid = !notAccepted && !lacksCertificate && supportedKinds.length > 0;
  return { listener, supportedKinds, certificates, notAccepted, unresolved, isValid, routes: new Set(), rules: [] };
}

function objectionTo({ spec }: Gateway, listener: Listener): Problem | undefined {
  if (!isHttp(listener))
    return {
      reason: 'UnsupportedProtocol',
      message: `Protocol ${listener.protocol} is not modelled by Orrery, which has HTTP and HTTPS.`,
    };
  const rivals = spec.listeners.filter(
    (one) => isHttp(one) && one.port === listener.port && one.protocol !== listener.protocol,
  );
  return rivals.length === 0
    ? undefined
    : { reason: 'ProtocolConflict', message: 'All listeners for a given port must use a compatible protocol' };
}

function certificateOf(context: Context, gateway: Gateway, reference: ObjectReference): string | Problem {
  const { group = '', kind = 'Secret' } = reference;
  const key = targetOf(gateway, reference);
  const invalid = (message: string): Problem => ({ reason: 'InvalidCertificateRef', message });
  if (group !== '' || kind !== 'Secret') return invalid('A certificate ref must name a Secret of the core API group.');
  if (!isPermitted(context, gateway, kind, reference))
    return {
      reason: 'RefNotPermitted',
      message: `Certificate ref to secret ${key} not permitted by any ReferenceGrant.`,
    };
  context.used.add(`Secret/${key}`);
  const secret = cached<Secret>(context.client, 'secrets', key);
  if (secret === undefined) return invalid(`Secret ${key} does not exist.`);
  if (secret.type !== 'kubernetes.io/tls') return invalid(`Secret ${key} must be of type kubernetes.io/tls.`);
  return certificateIn(secret) ?? invalid(`Secret ${key} must contain valid tls.crt and tls.key.`);
}

export function listenerStatus(context: Context, gateway: Gateway, checked: CheckedListener): ListenerStatus {
  const { listener, supportedKinds, notAccepted, unresolved, isValid, routes } = checked;
  const { messages } = context.implementation;
  const { name } = listener;
  const conflict: Verdict[] =
    notAccepted?.reason === 'ProtocolConflict'
      ? [['Conflicted', undefined, notAccepted.message, notAccepted.reason]]
      : [];
  const conditions = conditionsOf(
    context,
    gateway,
    gateway.status?.listeners?.find((one) => one.name === name)?.conditions,
    [
      [
        'Programmed',
        isValid ? undefined : { reason: 'Invalid', message: messages.listenerInvalid },
        messages.listenerProgrammed,
      ],
      ['Accepted', notAccepted, messages.listenerAccepted],
      ['ResolvedRefs', unresolved, messages.listenerResolved],
      ...conflict,
    ],
  );
  return { name, attachedRoutes: routes.size, supportedKinds, conditions };
}
