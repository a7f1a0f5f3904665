import type { ConfigMap, Pod } from '../../../../model/api/generated/types.ts';
import { parseJson } from '../../../api/json.ts';
import { LOCAL_PATH_NAMESPACE } from '../../../api/volumes.ts';
import { parseYaml } from '../../../api/yaml.ts';

// Source: rancher/local-path-provisioner, provisioner.go

/** A folder that is to be made or removed on a node. */
export interface HelperTask {
  readonly action: 'create' | 'delete';
  readonly volume: string;
  readonly node: string;
  readonly folder: string;
}

interface Settings {
  readonly nodePathMap?: readonly ({ readonly node?: string; readonly paths?: readonly unknown[] } | null)[];
}

/** Where the provisioner's ConfigMap says that a node keeps volumes. */
export function rootOn(node: string, { data }: ConfigMap): string | undefined {
  const json = parseJson(data?.['config.json'] ?? '');
  const entries = 'value' in json ? (json.value as Settings | null)?.nodePathMap : undefined;
  if (!Array.isArray(entries)) return undefined;
  const entry =
    entries.find((one) => one?.node === node) ??
    entries.find((one) => one?.node === 'DEFAULT_PATH_FOR_NON_LISTED_NODES');
  const root: unknown = entry?.paths?.[0];
  return typeof root === 'string' ? root.replace(/\/+$/, '') : undefined;
}

/** The pod that runs the ConfigMap's script on the node: the provisioner cannot reach the disks of other nodes. */
export function helperPod({ action, volume, node, folder }: HelperTask, { data = {} }: ConfigMap): Pod {
  const template = (parseYaml(data['helperPod.yaml'] ?? '').documents[0]?.value as Partial<Pod> | null | undefined)
    ?.spec;
  const root = folder.slice(0, folder.lastIndexOf('/'));
  const container = {
    name: 'helper-pod',
    ...template?.containers?.[0],
    command: ['/bin/sh', '-c', data[action === 'create' ? 'setup' : 'teardown'] ?? ''],
    env: [{ name: 'VOL_DIR', value: folder }],
    volumeMounts: [{ name: 'data', mountPath: root }],
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `helper-pod-${action}-${volume}`, namespace: LOCAL_PATH_NAMESPACE },
    spec: {
      tolerations: [{ operator: 'Exists' }],
      ...template,
      nodeName: node,
      restartPolicy: 'Never',
      containers: [container],
      volumes: [{ name: 'data', hostPath: { path: root, type: 'DirectoryOrCreate' } }],
    },
  };
}
