/** How the kubelet reads its flags and files. Source: cmd/kubelet/app/server.go; errors recorded from v1.34.3 */
import type { Credentials } from '../../../api/client/messages.ts';
import { isIP } from '../../../api/ip.ts';
import { deepEqual } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { certificatesIn } from '../../../os/node/certificates.ts';
import type { MachineConfig } from '../../../os/node/config.ts';
import { anyFields, checkShape, configurationIn, type Fields, type Shape } from '../../../os/node/documents.ts';
import { Flags, ignoredLine, readOrFail, StartError, wrapped } from '../../../os/node/flags.ts';
import { CONTAINERD_SOCKET, kubeletConfiguration } from '../../../os/node/given-files.ts';
import { KUBELET_FIELDS, KUBELET_FLAGS } from '../../../os/node/known-flags.ts';
import { connectionOf, readKubeconfig } from '../../../os/node/kubeconfig.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import type { KubeletConfig } from '../state.ts';

export interface KubeletSettings extends Omit<KubeletConfig, 'manifests' | 'kubeletVersion'> {
  readonly staticPodPath: string;
}

/** The fields that the model obeys. */
const OBEYED = {
  staticPodPath: 'string',
  maxPods: 'int32',
  clusterDNS: ['string'],
  containerRuntimeEndpoint: 'string',
  registerWithTaints: [{ key: 'string', value: 'string', effect: 'string' }],
} as const satisfies Shape;

const SHAPE: Shape = {
  ...anyFields(KUBELET_FIELDS),
  ...OBEYED,
  authentication: { x509: { clientCAFile: 'string' }, anonymous: 'any', webhook: 'any' },
};

interface Configuration {
  readonly staticPodPath?: string;
  readonly maxPods?: number;
  readonly clusterDNS?: readonly string[];
  readonly containerRuntimeEndpoint?: string;
  readonly registerWithTaints?: MachineConfig['taints'];
  readonly authentication?: { readonly x509?: { readonly clientCAFile?: string } };
}

/** Throws a `StartError`. `log` takes the lines that come before that, with their level in front. */
export function readKubeletSettings(
  args: readonly string[],
  files: FileSystem,
  machine: MachineConfig,
  now: number,
  log: (line: string) => void,
): KubeletSettings {
  const flags = wrapped('failed to parse kubelet flag', () => new Flags(args, KUBELET_FLAGS));
  if (flags.operands.length > 0) throw new StartError(`unknown command ${flags.operands[0]}`);
  const path = flags.text('config');
  const file = path ? readConfiguration(files, path, machine, log) : {};
  const maxPods = flags.number('max-pods') ?? file.maxPods;
  if (maxPods !== undefined && maxPods < 0)
    throw new StartError(
      `failed to validate kubelet configuration, error: invalid configuration: maxPods (--max-pods) ${maxPods} must not be a negative number`,
    );
  const authorities = flags.text('client-ca-file') ?? file.authentication?.x509?.clientCAFile;
  if (authorities)
    wrapped(`failed to construct kubelet dependencies: unable to load client CA file ${authorities}`, () => {
      if (certificatesIn(readOrFail(files, authorities)).length === 0)
        throw new StartError(
          `error creating pool from ${authorities}: data does not contain any valid RSA or ECDSA certificates`,
        );
    });
  const { server, credentials } = wrapped('failed to run Kubelet', () => {
    const connection = connectionOf(machine, credentialsOf(flags, files, now, log), files);
    checkRuntime(flags.text('container-runtime-endpoint') || file.containerRuntimeEndpoint || CONTAINERD_SOCKET);
    return connection;
  });
  const dns = flags.list('cluster-dns');
  const clusterDNS = (dns.length > 0 ? dns : (file.clusterDNS ?? [])).filter(isIP);
  if (clusterDNS.length === 0) log(ignoredLine('a kubelet without clusterDNS'));
  const taints = flags.list('register-with-taints').map((taint) => {
    const [, key = '', value, effect = ''] = /^([^=:]*)(?:=([^:]*))?:?(.*)/.exec(taint) ?? [];
    return { key, effect, ...(value && { value }) };
  });
  const settings = {
    ...machine,
    ...{ apiServer: server, credentials, isAdministered: true as const },
    ...(clusterDNS.length > 0 && { clusterDNS }),
    ...(maxPods && { pods: String(maxPods) }),
    labels: {
      ...machine.labels,
      ...Object.fromEntries(flags.list('node-labels').map((pair) => [...pair.split('='), ''])),
    },
    taints: [...(machine.taints ?? []), ...(file.registerWithTaints ?? []), ...taints],
    staticPodPath: (flags.text('pod-manifest-path') ?? file.staticPodPath ?? '').replace(/(?<=.)\/+$/, ''),
  };
  for (const flag of flags.unasked([`--node-ip=${machine.internalIP}`])) log(ignoredLine(`the flag ${flag}`));
  return settings;
}

function readConfiguration(
  files: FileSystem,
  path: string,
  machine: MachineConfig,
  log: (line: string) => void,
): Configuration {
  const failed = `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error`;
  const text = wrapped(`${failed} failed to read kubelet config file "${path}", error`, () => readOrFail(files, path));
  if (text === '') throw new StartError(`${failed} kubelet config file "${path}" was empty`);
  return wrapped(`${failed} failed to decode`, () => {
    const kind = 'KubeletConfiguration';
    const fields: Fields = configurationIn(
      text,
      'kubelet.config.k8s.io/v1beta1',
      kind,
      'pkg/kubelet/apis/config/scheme/scheme.go:33',
    );
    const unknown = checkShape(fields, SHAPE, kind);
    const strict = `strict decoding error: ${unknown.map((name) => `unknown field "${name}"`).join(', ')}`;
    if (unknown.length > 0)
      log(`I codec.go:100] "Using lenient decoding as strict decoding failed" err=${JSON.stringify(strict)}`);
    const usual = kubeletConfiguration(machine.serviceSubnet);
    const comparable = (name: string, value: unknown): unknown =>
      name === 'authentication' ? { ...(value as object), x509: null } : value;
    for (const [name, value] of Object.entries(fields))
      if (
        !(name in OBEYED) &&
        !unknown.includes(name) &&
        !deepEqual(comparable(name, value), comparable(name, usual[name]))
      )
        log(ignoredLine(`the field ${name} of ${path}`));
    return fields;
  });
}

/** Source: pkg/kubelet/certificate/bootstrap/bootstrap.go (LoadClientConfig) */
function credentialsOf(flags: Flags, files: FileSystem, now: number, log: (line: string) => void): Credentials {
  const [path, bootstrap] = [flags.text('kubeconfig'), flags.text('bootstrap-kubeconfig')];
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
