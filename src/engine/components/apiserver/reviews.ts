import type { PolicyRule } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { badRequest, notAcceptable } from '../../api/status.ts';
import { part } from '../../kernel/parts.ts';
import { impersonated, type User } from './authentication.ts';
import { isAllowed, isPathAllowed } from './authorization/index.ts';
import { rulesFor } from './authorization/rbac.ts';
import { fromYaml } from './create.ts';
import { admitWhole } from './full-api/entry-points.ts';
import { MEDIA_TYPES, wantsOnlyTable } from './negotiation.ts';
import { answer, type Handling, type Result, refuse } from './server.ts';
import type { ApiServerState } from './state.ts';

interface AccessSpec {
  readonly resourceAttributes?: {
    readonly verb?: string;
    readonly group?: string;
    readonly resource?: string;
    readonly subresource?: string;
    readonly namespace?: string;
    readonly name?: string;
  };
  readonly nonResourceAttributes?: { readonly path?: string; readonly verb?: string };
  readonly user?: string;
  readonly groups?: readonly string[];
  /** Of a review of rules. */
  readonly namespace?: string;
}

/** Answers a question about who somebody is, or what they may do. Source: pkg/registry/{authentication,authorization} */
export function review(handling: Handling): Result {
  const { state, info, request, user } = handling;
  if (wantsOnlyTable(request.accept)) return refuse(notAcceptable(MEDIA_TYPES));
  const read = typeof request.body === 'string' ? fromYaml(request.body) : { value: request.body };
  if ('status' in read) return refuse(read.status);
  const { apiVersion, kind } = info.resource;
  const sent = { apiVersion, kind, metadata: {}, ...(read.value as object) } as KubernetesObject;
  const isExcluded = hasFeature(handling.env.version, 'ExcludeAdmissionWebhookVirtualResources');
  const admitted = isExcluded ? {} : admitWhole(handling, { operation: 'CREATE', object: sent });
  if (admitted.status) return refuse(admitted.status);
  const { spec = {}, metadata } = (admitted.object ?? sent) as { spec?: AccessSpec; metadata?: object };
  const answered = (status: object): Result =>
    answer(201, { kind, apiVersion, metadata: metadata ?? {}, ...(kind !== 'SelfSubjectReview' && { spec }), status });
  if (kind === 'TokenReview') return part('full-api').reviewToken(handling, spec);
  switch (kind) {
    case 'SelfSubjectReview':
      return answered({ userInfo: { username: user.name, groups: user.groups } });
    case 'SelfSubjectRulesReview':
      if (!spec.namespace) return refuse(badRequest('no namespace on request'));
      return answered(rulesStatus(state, user, spec.namespace));
    default: {
      const who = kind === 'SelfSubjectAccessReview' ? user : impersonated(spec.user ?? '', spec.groups);
      const isYes = mayDo(state, who, spec);
      return answered(isYes ? { allowed: true } : { allowed: false });
    }
  }
}

function mayDo(state: ApiServerState, user: User, spec: AccessSpec): boolean {
  const { resourceAttributes: asked, nonResourceAttributes: path } = spec;
  if (path !== undefined) return isPathAllowed(state, user, path.verb ?? '', path.path ?? '');
  const { verb = '', group = '', resource = '', subresource = '', namespace = '', name = '' } = asked ?? {};
  const attributes = { verb, resource: { group, plural: resource }, subresource, namespace, name };
  return isAllowed(state, user, attributes, undefined);
}

function rulesStatus(state: ApiServerState, user: User, namespace: string): object {
  const rules = rulesFor(state.objects, state.policyVersion, user, namespace);
  const isPath = ({ nonResourceURLs }: PolicyRule): boolean => (nonResourceURLs ?? []).length > 0;
  return {
    incomplete: false,
    nonResourceRules: rules.filter(isPath).map(({ verbs, nonResourceURLs }) => ({
      verbs,
      nonResourceURLs,
    })),
    resourceRules: rules.filter((rule) => !isPath(rule)),
  };
}
