import type { LabelSelector, NamedRuleWithOperations } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { selects } from '../../../../model/api/selectors.ts';
import { kinds } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { servedKinds } from '../extensions/served.ts';
import { current, type Handling, isDryRun } from '../server.ts';
import { converting } from './conversion.ts';
import type { Attempt } from './entry-points.ts';
import { type Journal, journalOf } from './journal.ts';

// Source: staging/src/k8s.io/apiserver/pkg/admission/plugin/{webhook/predicates,policy/matching}

/** Which requests a webhook, a policy or a binding is for. */
export interface Match {
  readonly resourceRules?: readonly NamedRuleWithOperations[] | undefined;
  readonly excludeResourceRules?: readonly NamedRuleWithOperations[];
  readonly matchPolicy?: string;
  readonly namespaceSelector?: LabelSelector;
  readonly objectSelector?: LabelSelector;
}

/** The objects of one kind that configure admission, by name; none if their plugin is off. */
export function configured<Object>(handling: Handling, { storage }: Pick<Kind, 'storage'>, plugin: string): Object[] {
  const { state } = handling;
  if (!journalOf(handling) || state.config.disabledPlugins?.includes(plugin)) return [];
  return [...state.objects.keysBy('collection', storage)]
    .sort()
    .flatMap((key) => (current(handling, key) as Object) ?? []);
}

/** The version of the request's resource that it wants to see; undefined if it is not for this request. */
export function matchedKind(handling: Handling, match: Match, attempt: Attempt): Kind | undefined {
  const { state, info, record } = handling;
  const { resource } = info;
  const { object, old } = attempt;
  const { resourceRules, excludeResourceRules = [], namespaceSelector = {}, objectSelector = {} } = match;
  const home = resource === kinds.namespaces ? (object ?? old) : namespaceOf(handling);
  if (home && !selects(namespaceSelector, home.metadata.labels)) return undefined;
  if (![object ?? old, old ?? object].some((one) => selects(objectSelector, one?.metadata?.labels))) return undefined;
  const hasVersions = resource.conversion !== undefined || /^(Event|HorizontalPodAutoscaler)$/.test(resource.kind);
  const others =
    hasVersions && match.matchPolicy !== 'Exact'
      ? servedKinds(state).filter(({ storage }) => storage === resource.storage)
      : [];
  const coveredBy = (rules: readonly NamedRuleWithOperations[]): Kind | undefined =>
    [resource, ...others].find((kind) => rules.some((rule) => covers(rule, handling, kind, attempt)));
  if (coveredBy(excludeResourceRules)) return undefined;
  const found = resourceRules ? coveredBy(resourceRules) : resource;
  return found && found !== resource ? converting(found, journalOf(handling) as Journal, record) : found;
}

export const namespaceOf = (handling: Handling): KubernetesObject | undefined =>
  handling.info.namespace === '' ? undefined : current(handling, kinds.namespaces.storage + handling.info.namespace);

function covers(rule: NamedRuleWithOperations, { info }: Handling, kind: Kind, attempt: Attempt): boolean {
  const has = (list: readonly string[] | undefined, value: string): boolean =>
    list?.some((one) => one === '*' || one === value) === true;
  return (
    has(rule.operations, attempt.operation) &&
    has(rule.apiGroups, kind.group) &&
    has(rule.apiVersions, kind.version) &&
    has([rule.scope ?? '*'], kind.namespaced ? 'Namespaced' : 'Cluster') &&
    (rule.resourceNames?.includes(nameOf(info, attempt)) ?? true) &&
    (rule.resources ?? [])
      .map((name) => name.split('/'))
      .some(([plural = '', part = '']) => has([plural], kind.plural) && has([part], info.subresource))
  );
}

export const nameOf = ({ name }: Handling['info'], { object, old }: Attempt): string =>
  name || (object ?? old)?.metadata?.name || '';

/** An object of one version of a resource in another. The body of a subresource stays as it is. */
export function inVersion(object: KubernetesObject, from: Kind, to: Kind): KubernetesObject {
  if (from === to || object.kind !== from.kind) return object;
  const stored = from.conversion?.toStored(object) ?? object;
  return to.conversion?.toServed(stored) ?? stored;
}

/** The `request` of an AdmissionReview without its UID. Source: webhook/request/admissionreview.go there */
export function admissionRequest(handling: Handling, matched: Kind, attempt: Attempt) {
  const { info, user, request } = handling;
  const { operation, object, old } = attempt;
  const part = info.resource.subresources.find(({ name }) => name === info.subresource);
  const kindOf = ({ group, version, kind }: Kind) => ({
    group: part?.group ?? group,
    version: part?.version ?? version,
    kind: part?.kind ?? kind,
  });
  const resourceOf = ({ group, version, plural }: Kind) => ({ group, version, resource: plural });
  const shown = (one: KubernetesObject | undefined) => (one ? inVersion(one, info.resource, matched) : null);
  const { fieldManager, fieldValidation } = request.query ?? {};
  const options = {
    kind: `${operation[0]}${operation.slice(1).toLowerCase()}Options`,
    apiVersion: 'meta.k8s.io/v1',
    ...(isDryRun(handling) && { dryRun: ['All'] }),
    ...(fieldManager && { fieldManager }),
    ...(fieldValidation && { fieldValidation }),
  };
  const name = nameOf(info, attempt);
  const namespace = info.resource === kinds.namespaces ? name : info.namespace;
  return {
    kind: kindOf(matched),
    resource: resourceOf(matched),
    requestKind: kindOf(info.resource),
    requestResource: resourceOf(info.resource),
    ...(info.subresource && { subResource: info.subresource, requestSubResource: info.subresource }),
    ...(name && { name }),
    ...(namespace && { namespace }),
    operation,
    userInfo: { username: user.name, groups: user.groups },
    object: shown(object),
    oldObject: shown(old),
    dryRun: isDryRun(handling),
    options: operation === 'CONNECT' ? null : options,
  };
}

export type AdmissionRequest = ReturnType<typeof admissionRequest>;
