import type { ServiceAccount } from '../../../model/api/generated/types.ts';
import { created } from './columns.ts';
import { kind, subresource } from './kind.ts';

const MOUNTABLE = 'kubernetes.io/enforce-mountable-secrets';

export const serviceAccount = kind<ServiceAccount>('v1', 'ServiceAccount', {
  shortNames: ['sa'],
  subresources: [
    { ...subresource('token', 'TokenRequest', ['create']), group: 'authentication.k8s.io', version: 'v1' },
  ],
  isShownWhenDeleted: true,
  // It has nothing but metadata that could be wrong.
  checks: {},
  /** Source: pkg/registry/core/serviceaccount/strategy.go */
  warnings: ({ metadata }, old) =>
    metadata.annotations?.[MOUNTABLE] === undefined || old?.metadata.annotations?.[MOUNTABLE] !== undefined
      ? []
      : [
          `metadata.annotations[${MOUNTABLE}]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets`,
        ],
  columns: { names: 'Name,Age', cells: (account, now) => [account.metadata.name, created(account, now)] },
});
