/** Source: cmd/kube-controller-manager/app; errors recorded from v1.34.3 */
import { isCIDR } from '../../api/ip.ts';
import { certificatesIn } from '../../os/node/certificates.ts';
import { StartError, wrapped } from '../../os/node/flags.ts';
import { givenText } from '../../os/node/given-files.ts';
import { PKI } from '../../os/node/manifests.ts';
import {
  authoritiesAt,
  checkKeyAt,
  clientOf,
  firstRange,
  noteIgnored,
  pairAt,
  type Settings,
  type Start,
  securePort,
} from '../../os/node/start.ts';
import type { ControllerManagerConfig } from './controller.ts';
import { definition } from './index.ts';

/** Each controller's name without `-controller`, and after a slash its older name. Source: names/controller_names.go */
const CONTROLLERS = `bootstrap-signer/bootstrapsigner certificatesigningrequest-approving/csrapproving
  certificatesigningrequest-cleaner/csrcleaner certificatesigningrequest-signing/csrsigning
  cloud-node-lifecycle/cloud-node-lifecycle clusterrole-aggregation/clusterrole-aggregation cronjob/cronjob
  daemonset/daemonset deployment/deployment device-taint-eviction disruption/disruption endpoints/endpoint
  endpointslice/endpointslice endpointslice-mirroring/endpointslicemirroring ephemeral-volume/ephemeral-volume
  garbage-collector/garbagecollector horizontal-pod-autoscaler/horizontalpodautoscaling job/job
  kube-apiserver-serving-clustertrustbundle-publisher
  legacy-serviceaccount-token-cleaner/legacy-service-account-token-cleaner namespace/namespace node-ipam/nodeipam
  node-lifecycle/nodelifecycle node-route/route persistentvolume-attach-detach/attachdetach
  persistentvolume-binder/persistentvolume-binder persistentvolume-expander/persistentvolume-expander
  persistentvolume-protection/pv-protection persistentvolumeclaim-protection/pvc-protection pod-garbage-collector/podgc
  podcertificaterequest-cleaner replicaset/replicaset replicationcontroller/replicationcontroller
  resourceclaim/resource-claim-controller resourcequota/resourcequota root-ca-certificate-publisher/root-ca-cert-publisher
  selinux-warning service-cidr service-lb/service serviceaccount/serviceaccount serviceaccount-token/serviceaccount-token
  statefulset/statefulset storage-version-migrator/svm storageversion-garbage-collector/storage-version-gc taint-eviction
  token-cleaner/tokencleaner ttl-after-finished/ttl-after-finished ttl/ttl validatingadmissionpolicy-status
  volumeattributesclass-protection`;

const NAMES = new Map(
  CONTROLLERS.split(/\s+/).flatMap((entry) => {
    const [short, ...aliases] = entry.split('/');
    return [`${short}-controller`, ...aliases].map((name): [string, string] => [name, `${short}-controller`]);
  }),
);

/** The model names these as their Events do. */
const FLAG_NAMES: Readonly<Record<string, string>> = {
  'daemon-set-controller': 'daemonset',
  'attachdetach-controller': 'attachdetach',
  'expand-controller': 'persistentvolume-expander',
  'persistentvolume-controller': 'persistentvolume-binder',
  'pv-protection-controller': 'pv-protection',
  'pvc-protection-controller': 'pvc-protection',
};

export function controllerManager(start: Start): Settings {
  const { flags, machine } = start;
  const disabled = disabledControllers(start);
  const port = securePort(start, 10_257);
  const client = clientOf(start, flags.text('kubeconfig'));
  for (const flag of ['client-ca-file', 'requestheader-client-ca-file'])
    wrapped('unable to load client CA provider', () => authoritiesAt(start, flags.peek(flag)));
  const rootCa = rootBundle(start);
  // Leaving one of these out switches a controller off, but another file has no effect.
  const checkedPath = (flag: string): string | undefined => flags.peek(flag) ?? flags.text(flag);
  const tokenKey = checkedPath('service-account-private-key-file');
  wrapped('error reading key for service account token controller', () => checkKeyAt(start, tokenKey));
  const signer = wrapped('failed to start kubernetes.io/kubelet-serving certificate controller', () =>
    pairAt(start, checkedPath('cluster-signing-cert-file'), checkedPath('cluster-signing-key-file')),
  );
  if (!signer) disabled.push('certificatesigningrequest-signing-controller');
  if (!tokenKey) disabled.push('serviceaccount-token-controller');
  const clusterCIDR = firstRange(start, 'cluster-cidr');
  const allocates = flags.isOn('allocate-node-cidrs');
  if (
    allocates &&
    !/\/(\d|1\d|2[0-4])$/.test(isCIDR(clusterCIDR ?? '') && !clusterCIDR?.includes(':') ? `${clusterCIDR}` : '')
  )
    throw new StartError(
      `Error starting controllers: invalid CIDR address or mask size of --cluster-cidr: ${clusterCIDR ?? ''}`,
    );
  if (!allocates) disabled.push('node-ipam-controller');
  const serviceCIDR = firstRange(start, 'service-cluster-ip-range') ?? '';
  const period = (flag: string): number | undefined => {
    const ms = flags.ms(flag);
    if (ms !== undefined && ms < SHORTEST_PERIOD_MS) noteIgnored(start, `a --${flag} below ${SHORTEST_PERIOD_MS}ms`);
    return ms !== undefined && ms >= SHORTEST_PERIOD_MS ? ms : undefined;
  };
  const config: Partial<ControllerManagerConfig> = {
    ...client,
    disabled,
    rootCa,
    clusterCIDR: allocates ? clusterCIDR : machine.podSubnet,
    serviceCIDR: isCIDR(serviceCIDR) ? serviceCIDR : machine.serviceSubnet,
    monitorPeriodMs: period('node-monitor-period'),
    graceMs: period('node-monitor-grace-period'),
    startupGraceMs: period('node-startup-grace-period'),
    autoscalerPeriodMs: period('horizontal-pod-autoscaler-sync-period'),
    signingMs: period('cluster-signing-duration'),
    maxEndedPods: flags.number('terminated-pod-gc-threshold'),
  };
  return { ports: [port], config };
}

const SHORTEST_PERIOD_MS = 100;

/** Undefined for the authority that the cluster began with, whose stand-in the namespaces have already. */
function rootBundle(start: Start): string | undefined {
  const path = start.flags.peek('root-ca-file') && start.flags.text('root-ca-file');
  const bundle = wrapped(`error parsing root-ca-file at ${path}`, () => authoritiesAt(start, path));
  if (bundle === '' || bundle === givenText(start.machine, `${PKI}/ca.crt`)) return undefined;
  if (path !== `${PKI}/ca.crt` || certificatesIn(bundle).length > 1)
    noteIgnored(start, "passing the bundle of --root-ca-file on to a pod's service account volume");
  return bundle;
}

/** The first item that names a controller decides; without one, `*` does. Source: IsControllerEnabled */
function disabledControllers(start: Start): string[] {
  const { flags } = start;
  const items = flags.text('controllers') === undefined ? ['*'] : flags.list('controllers');
  const nameIn = (item: string): string => item.replace(/^-/, '');
  const unknown = items.filter((item) => item !== '*' && !NAMES.has(nameIn(item)));
  const complaints = unknown.map((item) => `"${nameIn(item)}" is not in the list of known controllers`);
  if (unknown.length > 0) throw new StartError(unknown.length > 1 ? `[${complaints.join(', ')}]` : complaints.join());
  const flagNameOf = (name: string): string => NAMES.get(FLAG_NAMES[name] ?? name) ?? name;
  const { controllers } = definition.registry;
  for (const item of items) {
    const isModelled = controllers.some(({ name }) => flagNameOf(name) === NAMES.get(nameIn(item)));
    if (!isModelled && !USUAL_CONTROLLERS.includes(item)) noteIgnored(start, `${item} in --controllers`);
  }
  return controllers.flatMap(({ name }) => {
    const item = items.find((one) => NAMES.get(nameIn(one)) === flagNameOf(name));
    return (item === undefined ? items.includes('*') : !item.startsWith('-')) ? [] : name;
  });
}

const USUAL_CONTROLLERS = ['*', 'bootstrapsigner', 'tokencleaner'];
