import { decodeBase64 } from '../../api/base64.ts';
import type { Credentials } from '../../api/client/messages.ts';
import { type Address, hostOf } from '../../kernel/types.ts';
import { machineFor } from '../network/machine-names.ts';
import type { FileSystem } from '../shell/file-system.ts';
import { certificatesIn, pairProblem } from './certificates.ts';
import type { MachineConfig } from './config.ts';
import { checkShape, documentsIn, type Shape } from './documents.ts';
import { readOrFail, StartError, wrapped } from './flags.ts';
import type { Kubeconfig } from './kubeconfig-types.ts';

type Files = Pick<FileSystem, 'readFile' | 'list'>;

const texts = (names: string): Shape => Object.fromEntries(names.split(' ').map((name) => [name, 'string']));

const KUBECONFIG: Shape = {
  'current-context': 'string',
  clusters: [{ name: 'string', cluster: texts('server certificate-authority certificate-authority-data') }],
  contexts: [{ name: 'string', context: texts('cluster user') }],
  users: [{ name: 'string', user: texts('client-certificate client-certificate-data client-key client-key-data') }],
};

export const NO_CONFIGURATION =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';

export function addressIn(url: string, usualPort = 443): { host: string; port: number } {
  const [, host = '', port] = /^(?:\w+:\/\/)?([^/:]*)(?::(\d+))?/.exec(url) ?? [];
  return { host, port: port === undefined ? usualPort : Number(port) };
}

/** What a component or kubeadm connects with. Throws a `StartError`. Source: client-go/tools/clientcmd */
export function readKubeconfig(files: Files, path: string): Credentials {
  const text = readOrFail(files, path, 'stat');
  const config = wrapped(`error loading config file "${path}"`, () => {
    const [fields = {}] = documentsIn(text);
    checkShape(fields, KUBECONFIG, 'Config');
    return fields as Kubeconfig;
  });
  const current = config['current-context'];
  const context = config.contexts?.find(({ name }) => name === current)?.context;
  if (current && context === undefined)
    throw new StartError(`invalid configuration: context was not found for specified context: ${current}`);
  const cluster = config.clusters?.find(({ name }) => name === context?.cluster)?.cluster;
  if (!cluster?.server) throw new StartError(NO_CONFIGURATION);
  const user = config.users?.find(({ name }) => name === context?.user)?.user ?? {};
  const read = (entry: Record<string, unknown>, field: string, what: string, owner = ''): string | undefined => {
    const [data, file] = [entry[`${field}-data`], entry[field]] as (string | undefined)[];
    if (data) return decodeBase64(data);
    if (!file) return undefined;
    const found = files.readFile(file.startsWith('/') ? file : path.replace(/[^/]*$/, file));
    if (found !== undefined) return found;
    throw new StartError(
      `invalid configuration: unable to read ${what} ${file} for ${owner} due to open ${file}: no such file or directory`,
    );
  };
  const trusted = read(cluster, 'certificate-authority', 'certificate-authority', context?.cluster) ?? '';
  if (trusted !== '' && certificatesIn(trusted).length === 0)
    throw new StartError('unable to load root certificates: unable to parse bytes as PEM block');
  const certificate = read(user, 'client-certificate', 'client-cert', context?.user);
  const key = read(user, 'client-key', 'client-key', context?.user) ?? '';
  const problem = certificate === undefined ? undefined : pairProblem(certificate, key);
  if (problem) throw new StartError(problem);
  return {
    ...addressIn(cluster.server),
    ...(cluster['insecure-skip-tls-verify'] !== true && { trusted }),
    certificate: certificate ?? '',
  };
}

/** The process that a client connects to. An address that no machine has gets a port at which nobody listens. */
export function connectionOf(
  config: MachineConfig,
  credentials: Credentials,
  files?: Files,
): { server: Address; credentials: Credentials } {
  const machine = machineFor(config, credentials.host, files);
  if (machine === undefined)
    return { server: `apiserver@${config.name}`, credentials: { ...credentials, port: -credentials.port } };
  return { server: machine === hostOf(config.apiServer) ? config.apiServer : `apiserver@${machine}`, credentials };
}
