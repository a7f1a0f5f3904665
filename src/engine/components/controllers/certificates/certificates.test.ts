import { expect, test } from 'vitest';
import { encodeBase64 } from '../../../api/base64.ts';
import { clusterWith } from '../../../testing/workloads.ts';

function request(subject: string, usage: string): object {
  const pem = `-----BEGIN CERTIFICATE REQUEST-----\n${encodeBase64(subject)}\n-----END CERTIFICATE REQUEST-----\n`;
  const spec = { request: encodeBase64(pem), signerName: 'kubernetes.io/kube-apiserver-client', usages: [usage] };
  return { apiVersion: 'certificates.k8s.io/v1', kind: 'CertificateSigningRequest', metadata: { name: 'dev' }, spec };
}

test.each([
  ['approve', 'client auth', 'Approved,Issued'],
  ['approve', 'server auth', 'Approved,Failed'],
  ['deny', 'client auth', 'Denied'],
])('%s for %s: %s', (verb, usage, status) => {
  const cluster = clusterWith(request('O=ops,CN=dev', usage));
  cluster.run(`kubectl certificate ${verb} dev`);
  cluster.settle();
  expect(cluster.run('kubectl describe csr dev').text).toMatch(
    new RegExp(`User: +kubernetes-admin.*Status: +${status}\n.*Common Name: +dev`, 's'),
  );
  expect(cluster.run(`kubectl certificate ${verb === 'deny' ? 'approve' : 'deny'} dev`).status).toBe(1);
});

test('nobody gets a certificate for system:masters', () => {
  expect(() => clusterWith(request('O=system:masters,CN=dev', 'client auth'))).toThrow(
    'system:masters group is not allowed',
  );
});
