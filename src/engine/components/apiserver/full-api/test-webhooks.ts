import { encodeBase64 } from '../../../api/base64.ts';
import type { SimulatedCluster } from '../../../index.ts';
import { certificatePem, keyPem } from '../../../os/node/certificates.ts';

/** The refusal of a write, or what it has done, followed by its warnings. */
export const applied = (cluster: SimulatedCluster, object: object): string =>
  cluster
    .apply(object as never)
    .flatMap(({ verb, status, warnings = [] }) => [status?.message ?? verb, ...warnings])
    .join('; ');

/** Runs a subcommand of agnhost behind a Service with its name, and gives the client configuration for one of its paths. */
export function startServer(cluster: SimulatedCluster, name: string, ...more: string[]): (path: string) => object {
  const host = `${name}.default.svc`;
  const certificate = certificatePem({ subject: `CN=${name}`, names: [`DNS:${host}`], key: name });
  const tls = ['--tls-cert-file=/tls/tls.crt', '--tls-private-key-file=/tls/tls.key', '--port=8443'];
  const container = {
    name: 'server',
    image: 'registry.k8s.io/e2e-test-images/agnhost:2.56',
    args: [name, ...tls, ...more],
    volumeMounts: [{ name: 'tls', mountPath: '/tls' }],
  };
  const metadata = { name, labels: { app: name } };
  for (const object of [
    { kind: 'Secret', stringData: { 'tls.crt': certificate, 'tls.key': keyPem(name) } },
    { kind: 'Service', spec: { selector: metadata.labels, ports: [{ port: 443, targetPort: 8443 }] } },
    { kind: 'Pod', spec: { containers: [container], volumes: [{ name: 'tls', secret: { secretName: name } }] } },
  ])
    applied(cluster, { apiVersion: 'v1', metadata, ...object });
  cluster.advance(20_000);
  return (path) => ({ service: { namespace: 'default', name, path }, caBundle: encodeBase64(certificate) });
}
