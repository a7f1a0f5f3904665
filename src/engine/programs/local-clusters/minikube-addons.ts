import type { StorageClass } from '../../../model/api/generated/types.ts';
import { ingressNginx, metalLb } from '../../../model/install-files/add-ons.ts';
import { namespace, workload } from '../../../model/install-files/builders.ts';
import { annotated } from '../../api/volume-matching.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Io, Run as ShellRun } from '../../os/shell/world.ts';
import { yamlOf } from '../laptop/examples/index.ts';
import { metricsServerRelease } from '../laptop/examples/metrics-server.ts';
import { type Run, request, runCommand } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import { currentCluster, type LocalCluster, noteCluster } from './cluster.ts';
import { defaultStorageClass, storageProvisioner } from './minikube-cluster.ts';
import { boxed } from './minikube-services.ts';

interface Addon {
  readonly maintainer: string;
  readonly objects: (node: string) => object[];
}

const ADDONS = new Map<string, Addon>([
  ['dashboard', { maintainer: 'Kubernetes', objects: dashboardObjects }],
  ['default-storageclass', { maintainer: 'Kubernetes', objects: defaultStorageClass }],
  [
    'ingress',
    { maintainer: 'Kubernetes', objects: (node) => ingressNginx('minikube', { 'kubernetes.io/hostname': node }) },
  ],
  ['metallb', { maintainer: '3rd party (MetalLB)', objects: metalLb }],
  // The kubelets' certificates are self-signed, so minikube's metrics-server does not check them.
  ['metrics-server', { maintainer: 'Kubernetes', objects: () => metricsServerRelease(['--kubelet-insecure-tls']) }],
  ['storage-provisioner', { maintainer: 'minikube', objects: storageProvisioner }],
]);

export const DEFAULT_ADDONS = ['storage-provisioner', 'default-storageclass'];

/** In a cluster with kind's add-ons, those do the work of the default ones. */
const isBuiltIn = (addon: string, cluster: LocalCluster | null): boolean =>
  DEFAULT_ADDONS.includes(addon) && !cluster?.minikube;

const DASHBOARD = 'kubernetes-dashboard';

function dashboardObjects(): object[] {
  const served = (name: string, image: string, port: number, targetPort: number): object[] => {
    const metadata = { name, namespace: DASHBOARD };
    const labels = { 'k8s-app': name };
    const containers = [{ name, image: `docker.io/kubernetesui/${image}`, ports: [{ containerPort: targetPort }] }];
    return [
      workload('Deployment', metadata, labels, { containers }),
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port, targetPort }] } },
    ];
  };
  return [
    namespace(DASHBOARD),
    ...served(DASHBOARD, 'dashboard:v2.7.0', 80, 9090),
    ...served('dashboard-metrics-scraper', 'metrics-scraper:v1.0.8', 8000, 8000),
  ];
}

/** Enables the addon and runs a proxy until Ctrl-C. Source: minikube's cmd/minikube/cmd/dashboard.go */
export function* dashboard(io: Io, options: Options, node: string): ShellRun {
  const wanted = options.value('port') ?? '0';
  if (!/^\d+$/.test(wanted)) return fail(io, `Error: invalid argument "${wanted}" for "--port" flag`, 14);
  if (!(yield* currentCluster())?.addons?.includes('dashboard')) {
    io.err('🔌  Enabling dashboard ...');
    const code = yield* setAddon(io, 'dashboard', true, node);
    if (code !== 0) return code;
  }
  io.err('🤔  Verifying dashboard health ...');
  const { out, code } = yield* runCommand(
    `kubectl -n ${DASHBOARD} rollout status deployment/${DASHBOARD} --timeout=6m`,
  );
  if (code !== 0)
    return fail(io, `❌  Exiting due to SVC_CHECK_TIMEOUT: dashboard service is not running: ${out.trimEnd()}`, 112);
  io.err('🚀  Launching proxy ...');
  const port = Number(wanted) || 40_000 + Math.floor(io.world.random() * 20_000);
  const url = `http://127.0.0.1:${port}/api/v1/namespaces/${DASHBOARD}/services/http:${DASHBOARD}:/proxy/`;
  print(io, [options.has('url') ? url : `🎉  Opening ${url} in your default browser...`]);
  io.err("The dashboard's pages are not modelled: Orrery's diagram shows the cluster. Ctrl-C ends the proxy.");
  return { script: `kubectl proxy --port=${port} > /dev/null` };
}

export function* addons(io: Io, [verb, name = '']: readonly string[], cluster: LocalCluster, node: string): Run {
  if (verb === 'list') {
    const rows = [...ADDONS].map(([addon, { maintainer }]) => {
      const isOn = isBuiltIn(addon, cluster) || cluster.addons?.includes(addon);
      return [addon, cluster.tool ? cluster.name : 'minikube', isOn ? 'enabled' : 'disabled', maintainer];
    });
    return print(io, boxed(['ADDON NAME', 'PROFILE', 'STATUS', 'MAINTAINER'], rows));
  }
  if ((verb !== 'enable' && verb !== 'disable') || name === '')
    return fail(io, '❌  Exiting due to MK_USAGE: usage: minikube addons list | enable NAME | disable NAME', 14);
  const code = yield* setAddon(io, name, verb === 'enable', node);
  if (code !== 0) return code;
  return print(io, [verb === 'enable' ? `🌟  The '${name}' addon is enabled` : `🌑  "The '${name}' addon is disabled`]);
}

/** Source: minikube's pkg/minikube/storageclass (SetDefaultStorageClass) */
function* unmarkOtherClasses(): Run<void> {
  const path = '/apis/storage.k8s.io/v1/storageclasses';
  const { body } = yield* request({ method: 'GET', path });
  for (const other of (body as { items?: StorageClass[] } | undefined)?.items ?? []) {
    const { name } = other.metadata;
    const unmarked = annotated(other, { 'storageclass.kubernetes.io/is-default-class': 'false' });
    if (name !== 'standard') yield* request({ method: 'PUT', path: `${path}/${name}`, body: unmarked });
  }
}

export function* setAddon(io: Io, name: string, isOn: boolean, node: string): Run {
  const addon = ADDONS.get(name);
  if (!addon)
    return fail(io, `The addon ${name} is not part of this model; minikube addons list shows those that are.`);
  if (DEFAULT_ADDONS.includes(name) && isBuiltIn(name, yield* currentCluster())) {
    if (isOn) return 0;
    throw new NotModelled(`disabling ${name} in a cluster that has kind's storage`);
  }
  const path = `/tmp/minikube/${name}.yaml`;
  yield { ask: 'install', files: { [path]: yamlOf(addon.objects(node)) } };
  // Without the annotation of a client-side apply, the page knows these as parts of the cluster.
  const way = DEFAULT_ADDONS.includes(name) ? ' --server-side --force-conflicts' : '';
  const verify = ' && kubectl -n ingress-nginx rollout status deployment/ingress-nginx-controller --timeout=6m';
  if (isOn && name === 'ingress') print(io, ['🔎  Verifying ingress addon...']);
  const { out, code } = yield* runCommand(
    isOn
      ? `kubectl apply${way} -f ${path}${name === 'ingress' ? verify : ''}`
      : `kubectl delete --ignore-not-found -f ${path}`,
  );
  if (code !== 0) return fail(io, `❌  Exiting due to MK_ADDON_${isOn ? 'ENABLE' : 'DISABLE'}: ${out.trimEnd()}`, 10);
  if (isOn && name === 'default-storageclass') yield* unmarkOtherClasses();
  const cluster = yield* currentCluster();
  const others = cluster?.addons?.filter((other) => other !== name) ?? [];
  if (cluster) yield* noteCluster({ ...cluster, addons: isOn ? [...others, name] : others });
  return 0;
}
