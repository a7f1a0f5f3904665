import type { PolicyRule } from '../../../../model/api/generated/types.ts';
import { rulesFrom } from '../../../api/policy-rules.ts';

interface UnstoredRole {
  readonly name: string;
  /** The groups that have it from the start. */
  readonly groups: readonly string[];
  /** A user that has it too. */
  readonly user?: string;
  readonly rules: readonly PolicyRule[];
}

const role = (name: string, groups: string, paths: string): UnstoredRole => ({
  name: `system:${name}`,
  groups: groups.split(' ').map((group) => `system:${group}`),
  rules: [{ verbs: ['get'], nonResourceURLs: paths.split(' ') }],
});

const unbound = (name: string, rules: string): UnstoredRole => ({
  name: `system:${name}`,
  groups: [],
  rules: rulesFrom(rules),
});

export const MONITORING = role(
  'monitoring',
  'monitoring',
  '/healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/*',
);

/**
 * The default ClusterRoles for paths that name no resource, and those that only add-ons bind. They are built in and not
 * stored, so that they also hold in a cluster from an older snapshot.
 * Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go
 */
export const UNSTORED_ROLES: readonly UnstoredRole[] = [
  role(
    'discovery',
    'authenticated',
    '/api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/',
  ),
  role('public-info-viewer', 'authenticated unauthenticated', '/healthz /livez /readyz /version /version/'),
  MONITORING,
  role(
    'service-account-issuer-discovery',
    'serviceaccounts',
    '/.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/',
  ),
  // Upstream has this rule in the scheduler's own role.
  { ...unbound('resource-claim-reader', 'glw resource.k8s.io/resourceclaims'), user: 'system:kube-scheduler' },
  unbound('auth-delegator', 'c authentication.k8s.io/tokenreviews;c authorization.k8s.io/subjectaccessreviews'),
  unbound('heapster', 'glw /events,namespaces,nodes,pods;glw extensions/deployments'),
  unbound('node-problem-detector', 'g /nodes;p /nodes/status;cpu |events.k8s.io/events'),
  unbound(
    'persistent-volume-provisioner',
    'cdglw /persistentvolumes;gluw /persistentvolumeclaims;glw storage.k8s.io/storageclasses;w /events;cpu |events.k8s.io/events',
  ),
];
