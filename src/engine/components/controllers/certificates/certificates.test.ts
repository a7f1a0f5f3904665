import { expect, test } from 'vitest';
import type { CertificateSigningRequest } from '../../../../model/api/generated/types.ts';
import { encodeBase64 } from '../../../api/base64.ts';
import { subjectOf } from '../../../api/certificate-subject.ts';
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

const SERVING = 'kubernetes.io/kubelet-serving';
const KUBELET = 'kubernetes.io/kube-apiserver-client-kubelet';
const NODE = '-subj /O=system:nodes/CN=system:node:a';
const HOST = '-addext subjectAltName=DNS:a,IP:10.0.0.1';

/** Makes a request as a user would, and approves it. */
function verdictOn(signer: string, options: string, usages: string): string {
  const cluster = clusterWith();
  cluster.run(`openssl genrsa -out k; openssl req -new -key k ${options} -out r`);
  const spec = `{signerName: ${signer}, usages: [${usages}], request: $(base64 -w0 r)}`;
  const made = cluster.run(
    `echo "{apiVersion: certificates.k8s.io/v1, kind: CertificateSigningRequest, metadata: {name: a}, spec: ${spec}}" | kubectl create -f - && kubectl certificate approve a`,
  );
  expect(made.text).toContain('approved');
  cluster.settle();
  const { status } = cluster.get('CertificateSigningRequest', null, 'a') as CertificateSigningRequest;
  return status?.certificate ? 'issued' : (status?.conditions?.at(-1)?.message ?? '');
}

test.each([
  [SERVING, '-subj /CN=vault.svc', 'server auth', 'subject organization is not system:nodes'],
  [SERVING, NODE, 'server auth', 'DNS or IP subjectAltName is required'],
  [SERVING, `${NODE} ${HOST},email:a@b.c`, 'server auth', 'Email subjectAltNames are not allowed'],
  [SERVING, `${NODE} ${HOST}`, 'server auth', 'usages did not match [digital signature key encipherment server auth]'],
  [
    SERVING,
    `-subj /O=system:nodes/CN=a ${HOST}`,
    'server auth, digital signature',
    'subject common name does not begin with system:node:',
  ],
  [SERVING, `${NODE} ${HOST}`, 'server auth, digital signature', 'issued'],
  [KUBELET, `${NODE}/O=ops`, 'client auth, digital signature', 'subject organization is not system:nodes'],
  [KUBELET, `${NODE} ${HOST}`, 'client auth, digital signature', 'DNS subjectAltNames are not allowed'],
  [KUBELET, NODE, 'client auth', 'usages did not match [client auth digital signature key encipherment]'],
  [KUBELET, NODE, 'client auth, digital signature, key encipherment', 'issued'],
  ['kubernetes.io/kube-apiserver-client', '-subj /CN=system:masters', 'client auth', 'issued'],
])('%s, asked with %s for %s: %s', (signer, options, usages, verdict) => {
  expect(verdictOn(signer, options, usages)).toBe(verdict);
});

test('a request of the real openssl is read', () => {
  expect(
    subjectOf(
      'MIHZMIGMAgEAMC8xFTATBgNVBAoMDHN5c3RlbTpub2RlczEWMBQGA1UEAwwNc3lzdGVtOm5vZGU6YTAqMAUGAytlcAMhAEuSsUMHyzogBsgA8cDXGx/mlYryLhWC7dV7CuYGVN9noCowKAYJKoZIhvcNAQkOMRswGTAXBgNVHREEEDAOggZhLnRlc3SHBAoAAAEwBQYDK2VwA0EALS1aMbCCfoOxWTQxpkOINpRPFf6Rl3O6Rlbh8nQHfO9bbDyN9dB8qhMWJRjSs/h/EKU3aYLlpN8FjAvPKm7/Ag==',
    ),
  ).toEqual({
    commonName: 'system:node:a',
    organizations: ['system:nodes'],
    names: { DNS: ['a.test'], IP: ['10.0.0.1'], email: [], URI: [] },
  });
});

test('approving needs a permission for the signer', () => {
  const cluster = clusterWith(request('CN=dev', 'client auth'));
  cluster.run('kubectl create clusterrole csr --verb=get,update --resource=csr,csr/approval');
  cluster.run('kubectl create clusterrolebinding csr --clusterrole=csr --user=ana');
  expect(cluster.run('kubectl certificate approve dev --as=ana').text).toContain(
    'user not permitted to approve requests with signerName "kubernetes.io/kube-apiserver-client"',
  );
  const rule =
    '{"apiGroups":["certificates.k8s.io"],"resources":["signers"],"resourceNames":["kubernetes.io/*"],"verbs":["approve"]}';
  cluster.run(`kubectl patch clusterrole csr --type=json -p '[{"op":"add","path":"/rules/-","value":${rule}}]'`);
  expect(cluster.run('kubectl certificate approve dev --as=ana').status).toBe(0);
});
