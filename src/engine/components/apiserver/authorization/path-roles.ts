import type { PolicyRule } from '../../../../model/api/generated/types.ts';

interface PathRole {
  readonly name: string;
  /** The groups that have it from the start. */
  readonly groups: readonly string[];
  readonly rules: readonly PolicyRule[];
}

const role = (name: string, groups: string, paths: string): PathRole => ({
  name: `system:${name}`,
  groups: groups.split(' ').map((group) => `system:${group}`),
  rules: [{ verbs: ['get'], nonResourceURLs: paths.split(' ') }],
});

/**
 * The default ClusterRoles for paths that name no resource. They are built in and not stored, so that they also hold in
 * a cluster from an older snapshot. Source: plugin/pkg/auth/authorizer/rbac/bootstrappolicy/policy.go
 */
export const PATH_ROLES: readonly PathRole[] = [
  role(
    'discovery',
    'authenticated',
    '/api /api/* /apis /apis/* /healthz /livez /openapi /openapi/* /readyz /version /version/',
  ),
  role('public-info-viewer', 'authenticated unauthenticated', '/healthz /livez /readyz /version /version/'),
  role('monitoring', 'monitoring', '/healthz /healthz/* /livez /livez/* /metrics /metrics/slis /readyz /readyz/*'),
  role(
    'service-account-issuer-discovery',
    'serviceaccounts',
    '/.well-known/openid-configuration /.well-known/openid-configuration/ /openid/v1/jwks /openid/v1/jwks/',
  ),
];
