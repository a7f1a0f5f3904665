// @module-tag slow

import { describe, expect, test } from 'vitest';
import type { Pod } from '../../model/api/generated/types.ts';
import { createCluster } from '../index.ts';
import { FIELD_MANIFESTS } from './field-manifests.ts';

const NAMESPACES: Readonly<Record<string, string>> = { 'argo-cd': 'argocd', petclinic: 'spring-petclinic' };
/** What their guides have people make first. */
const SECRETS: Readonly<Record<string, readonly [name: string, keys: readonly string[]][]>> = {
  bookshop: [['bookshop-db', ['password']]],
  'wordpress-mysql': [['mysql-pass', ['password']]],
  petclinic: ['customers-db-mysql', 'vets-db-mysql', 'visits-db-mysql', 'wavefront'].map((name) => [
    name,
    ['mysql-root-password', 'wavefront-url', 'wavefront-api-token'],
  ]),
  'bank-of-anthos': [['jwt-key', ['jwtRS256.key', 'jwtRS256.key.pub']]],
};
/** What their programs make. */
const MADE: Readonly<Record<string, readonly string[]>> = {
  'node-auditor': ['auditor-tls'],
  'argo-cd': ['argocd-redis', 'argocd-initial-admin-secret'],
  'cert-manager': ['cert-manager-webhook-ca'],
  'ingress-nginx': ['ingress-nginx-admission'],
  'metallb-native': ['memberlist'],
};

const isWell = ({ status }: Pod): boolean =>
  status?.phase === 'Succeeded' ||
  status?.containerStatuses?.every(({ ready, restartCount }) => ready && restartCount === 0) === true;

describe('files that people apply', () => {
  test.each(FIELD_MANIFESTS)('%s is taken, and comes up', (name, written) => {
    const cluster = createCluster();
    const text = written.replace(/\$\{REPOSITORY_PREFIX\}/g, 'springcommunity');
    const namespace = NAMESPACES[name] ?? 'default';
    cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
    const refused = cluster.apply(text, { namespace }).flatMap(({ status }) => status?.message ?? []);
    // One definition of Argo CD is too large for the annotation of `apply`, in a real cluster too.
    expect(refused).toEqual(name === 'argo-cd' ? [expect.stringContaining('metadata.annotations: Too long')] : []);
    if (name === 'broken-pods') return;
    for (const [secret, keys] of SECRETS[name] ?? []) {
      const stringData = Object.fromEntries(keys.map((key) => [key, 'secret']));
      cluster.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name: secret, namespace }, stringData });
    }
    const unwell = (): string[] =>
      (cluster.list('Pod') as Pod[]).filter((pod) => !isWell(pod)).map(({ metadata }) => metadata.name);
    do cluster.advance(30_000);
    while (unwell().length > 0 && cluster.now < 240_000);
    expect(unwell()).toEqual([]);
    for (const one of ['Deployment', 'StatefulSet'].flatMap((kind) => cluster.list(kind)))
      expect(one).toHaveProperty('status.readyReplicas');
    for (const one of cluster.list('DaemonSet')) expect(one).not.toHaveProperty('status.numberUnavailable');
    expect(cluster.list('Secret').map(({ metadata }) => metadata.name)).toEqual(
      expect.arrayContaining([...(MADE[name] ?? [])]),
    );
    for (const one of cluster.list('ValidatingWebhookConfiguration'))
      expect(one).toHaveProperty('webhooks.0.clientConfig.caBundle');
  });
});
