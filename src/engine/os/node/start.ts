import type { Credentials } from '../../api/client/messages.ts';
import type { FileSystem } from '../shell/file-system.ts';
import { certificatesIn, keyIn, pairProblem } from './certificates.ts';
import type { MachineConfig } from './config.ts';
import { type Flags, ignoredLine, readOrFail, StartError, wrapped } from './flags.ts';
import { connectionOf, NO_CONFIGURATION, readKubeconfig } from './kubeconfig.ts';

/** A part of the control plane that reads its flags. */
export interface Start {
  readonly flags: Flags;
  /** As its container sees them: what is not mounted is not there. */
  readonly files: FileSystem;
  readonly machine: MachineConfig;
  /** The version of its image. */
  readonly version?: string;
  readonly containerId: string;
  /** What it says before it runs or fails. */
  readonly log: string[];
}

/** What it has made of them. */
export interface Settings {
  readonly ports: readonly number[];
  readonly config: object;
}

/** The certificates of authorities in the file that a flag names. */
export function authoritiesAt({ files }: Start, path: string | undefined): string {
  if (!path) return '';
  const text = readOrFail(files, path);
  if (certificatesIn(text).length > 0) return text;
  throw new StartError(
    `error loading CA bundle for "client-ca-bundle::${path}": data does not contain any valid RSA or ECDSA certificates`,
  );
}

/** A certificate, which is loaded together with its key. */
export function pairAt({ files }: Start, path: string | undefined, keyPath: string | undefined): string | undefined {
  if (!path && !keyPath) return undefined;
  const certificate = readOrFail(files, path ?? '');
  const problem = pairProblem(certificate, readOrFail(files, keyPath ?? ''));
  if (problem) throw new StartError(problem);
  return certificate;
}

export function checkKeyAt({ files }: Start, path: string | undefined): void {
  if (path && keyIn(readOrFail(files, path), 'KEY') === undefined)
    throw new StartError(`error reading key file ${path}: data does not contain a valid RSA or ECDSA key`);
}

export function securePort({ flags }: Start, usual: number): number {
  const port = flags.number('secure-port') ?? usual;
  if (port >= 0 && port <= 65_535) return port;
  throw new StartError(`--secure-port ${port} must be between 0 and 65535, inclusive. 0 for turning off secure port`);
}

/** The scheduler's and the controller manager's way to the API server. */
export function clientOf(start: Start, path: string | undefined): { server: string; credentials: Credentials } {
  const { flags, files, machine } = start;
  for (const purpose of ['authentication', 'authorization']) {
    const delegated = flags.peek(`${purpose}-kubeconfig`);
    const failed = `failed to get delegated ${purpose} kubeconfig`;
    if (delegated)
      wrapped(purpose === 'authentication' ? `${failed}: ${failed}` : failed, () => readKubeconfig(files, delegated));
  }
  if (!path) throw new StartError(NO_CONFIGURATION);
  return connectionOf(machine, readKubeconfig(files, path), files);
}

export function noteIgnored({ log }: Start, what: string): void {
  log.push(ignoredLine(what));
}

/** A second range in a flag is that of the other IP family, which the model does not have. */
export function firstRange(start: Start, flag: string): string | undefined {
  const [first, ...others] = start.flags.list(flag);
  if (others.length > 0) noteIgnored(start, `a second range in --${flag}`);
  return first;
}

/** How a client connects to etcd. Certificates are PEM texts. */
export interface EtcdClient {
  readonly urls: readonly string[];
  /** Undefined if it does not verify the member. */
  readonly trusted: string | undefined;
  readonly certificate: string | undefined;
}
