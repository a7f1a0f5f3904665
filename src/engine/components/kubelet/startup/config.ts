/** How the kubelet reads its flags and files. Source: cmd/kubelet/app/server.go; errors recorded from v1.34.3 */

import { hasFeature } from '../../../../model/versions/features.ts';
import type { Credentials } from '../../../api/client/messages.ts';
import { isIP } from '../../../api/ip.ts';
import { deepEqual } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { certificatesIn } from '../../../os/node/certificates.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import type { Fields } from '../../../os/node/documents.ts';
import { checkFeatureGates } from '../../../os/node/feature-gates.ts';
import { Flags, ignoredLine, readOrFail, StartError, wrapped } from '../../../os/node/flags.ts';
import { CONTAINERD_SOCKET, kubeletConfiguration } from '../../../os/node/given-files.ts';
import { KUBELET_FLAGS } from '../../../os/node/known-flags.ts';
import { connectionOf, readKubeconfig } from '../../../os/node/kubeconfig.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import type { KubeletConfig } from '../state.ts';
import { assemble, pairsIn } from './configuration.ts';
import type { FieldName } from './fields.ts';
import { OBEYED_FIELDS, settingsFrom } from './obeyed-fields.ts';
import { checkNodeLabels } from './registration.ts';
import { validateConfiguration } from './validation.ts';

export interface StartedConfig extends Omit<KubeletConfig, 'manifests' | 'kubeletVersion'> {
  readonly staticPodPath: string;
}

/** Throws a `StartError`. `log` takes the lines that come before that, with their level in front. */
export function readKubeletConfig(
  args: readonly string[],
  files: FileSystem,
  machine: MachineConfig,
  now: number,
  log: (line: string) => void,
  version?: string,
): StartedConfig {
  const flags = wrapped('failed to parse kubelet flag', () => new Flags(args, flagsOf(version)));
  if (flags.operands.length > 0) throw new StartError(`unknown command ${flags.operands[0]}`);
  const labels = wrapped(
    `failed to parse kubelet flag: invalid argument "${flags.peek('node-labels')}" for "--node-labels" flag`,
    () => pairsIn(flags.list('node-labels'), '='),
  );
  wrapped('failed to validate kubelet flags', () => checkNodeLabels(labels));
  const { configuration, origins } = assemble(flags, files, log, version);
  wrapped('failed to set feature gates from initial flags-based config', () =>
    checkFeatureGates(configuration.featureGates ?? {}, version),
  );
  wrapped('failed to validate kubelet configuration, error', () => validateConfiguration(configuration, version));
  checkAuthorities(files, flags.peek('client-ca-file') ?? configuration.authentication?.x509?.clientCAFile);
  const ignored = new Set<string>();
  const { server, credentials, settings } = wrapped('failed to run Kubelet', () => {
    const connection = connectionOf(machine, credentialsOf(flags, files, now, log), files);
    checkRuntime(configuration.containerRuntimeEndpoint ?? CONTAINERD_SOCKET);
    return { ...connection, settings: settingsFrom(configuration, machine, (what) => ignored.add(what)) };
  });
  const usual = kubeletConfiguration(machine.serviceSubnet);
  for (const [name, origin] of Object.entries(origins))
    if (!OBEYED_FIELDS.includes(name as FieldName) && !deepEqual((configuration as Fields)[name], usual[name]))
      ignored.add(origin);
  const usualFlags = [`--node-ip=${machine.internalIP}`, `--hostname-override=${machine.name}`];
  for (const flag of flags.unasked(usualFlags)) ignored.add(`the flag ${flag}`);
  for (const what of ignored) log(ignoredLine(what));
  const { clusterDNS = [], registerWithTaints = [], staticPodPath = '' } = configuration;
  return {
    ...machine,
    apiServer: server,
    credentials,
    isAdministered: true,
    settings,
    clusterDNS: clusterDNS.filter(isIP),
    labels: { ...machine.labels, ...labels },
    taints: [...(machine.taints ?? []), ...registerWithTaints.map((taint) => ({ key: '', effect: '', ...taint }))],
    staticPodPath: staticPodPath.replace(/(?<=.)\/+$/, ''),
  };
}

/** Source: CHANGELOG-1.37.md */
const OLD_CADVISOR_FLAG =
  /^(application-metrics-|(boot|machine)-id-file|container-hints|containerd|enable-load-reader|event-storage-|global-housekeeping-|log-cadvisor-|storage-driver-)/;

function flagsOf(version: string | undefined): string {
  if (!hasFeature(version, 'KubeletSettings137')) return KUBELET_FLAGS;
  return KUBELET_FLAGS.split(/\s+/)
    .filter((flag) => !OLD_CADVISOR_FLAG.test(flag))
    .join(' ');
}

function checkAuthorities(files: FileSystem, path: string | undefined): void {
  if (!path) return;
  wrapped(`failed to construct kubelet dependencies: unable to load client CA file ${path}`, () => {
    if (certificatesIn(readOrFail(files, path)).length === 0)
      throw new StartError(
        `error creating pool from ${path}: data does not contain any valid RSA or ECDSA certificates`,
      );
  });
}

/** Source: pkg/kubelet/certificate/bootstrap/bootstrap.go (LoadClientConfig) */
function credentialsOf(flags: Flags, files: FileSystem, now: number, log: (line: string) => void): Credentials {
  const path = flags.text('kubeconfig');
  const bootstrap = flags.text('bootstrap-kubeconfig');
  if (!path) {
    log('I server.go:676] "Standalone mode, no API client"');
    return { host: '', port: 0 };
  }
  if (!bootstrap) return wrapped('unable to load kubeconfig', () => readKubeconfig(files, path));
  const complain = (why: string): void => log(`E bootstrap.go:242] "Unhandled Error" err=${JSON.stringify(why)}`);
  try {
    const credentials = readKubeconfig(files, path);
    const { until = now } = certificatesIn(credentials.certificate)[0] ?? {};
    if (until >= now) return credentials;
    complain(
      `part of the existing bootstrap client certificate in ${path} is expired: ${toRFC3339(until).replace('T', ' ').replace('Z', ' +0000 UTC')}`,
    );
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    if (files.readFile(path) !== undefined)
      complain(`unable to read existing bootstrap client config from ${path}: ${error.message}`);
  }
  return wrapped('unable to load bootstrap kubeconfig', () => readKubeconfig(files, bootstrap));
}

/** Source: staging/src/k8s.io/cri-client/pkg/remote_runtime.go */
function checkRuntime(endpoint: string): void {
  const path = endpoint.replace('unix://', '');
  if (/^(\/var)?\/run\/containerd\/containerd\.sock$/.test(path)) return;
  throw new StartError(
    `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`,
  );
}
