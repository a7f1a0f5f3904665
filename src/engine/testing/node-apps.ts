import type { Pod } from '../../model/api/generated/types.ts';
import type { SimulatedCluster } from '../index.ts';

/** Runs a pod of a `node` image, with these files from a ConfigMap in /app, and a Service of the same name for port 3000. */
export function runApp(
  cluster: SimulatedCluster,
  name: string,
  files: Record<string, string>,
  container: object = {},
): void {
  const metadata = { name, labels: { app: name } };
  const main = {
    name: 'main',
    image: 'node:22-alpine',
    args: ['app.js'],
    workingDir: '/app',
    volumeMounts: [{ name: 'code', mountPath: '/app' }],
    ...container,
  };
  const volumes = [{ name: 'code', configMap: { name } }];
  cluster.apply([
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: files },
    { apiVersion: 'v1', kind: 'Pod', metadata, spec: { restartPolicy: 'Never', containers: [main], volumes } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 3000 }] },
    },
  ]);
}

/** Such as `Ready`, `Running` or `Error 1`. */
export function stateOf(cluster: SimulatedCluster, name: string): string {
  const status = (cluster.get('Pod', 'default', name) as Pod).status?.containerStatuses?.[0];
  const { terminated, waiting } = status?.state ?? {};
  if (terminated) return `${terminated.reason} ${terminated.exitCode}`;
  return waiting?.reason ?? (status?.ready ? 'Ready' : 'Running');
}

/** A server on port 3000 whose handler has this body, with `req` and `res`. */
export const serverWith = (handler: string, more = ''): string =>
  `const server = require('http').createServer(async (req, res) => { ${handler} }).listen(3000);\n${more}`;
