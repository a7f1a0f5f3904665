/** The containers that `docker run` has made on the laptop. Only the daemon (daemon/) changes them. */
import { sha256Hex } from '../../kernel/sha256.ts';
import { type Run, recall } from '../laptop/program.ts';
import type { ContainerSpec, MountSpec, PublishedPort } from './container-spec.ts';

export interface LaptopContainer {
  readonly id: string;
  readonly name: string;
  readonly spec: ContainerSpec;
  readonly imageId: string;
  /** These four include what comes from the image. */
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly exposed: readonly string[];
  readonly mounts: readonly MountSpec[];
  readonly state: 'created' | 'running' | 'restarting' | 'exited';
  readonly createdAt: number;
  readonly startedAt?: number;
  readonly finishedAt?: number;
  readonly exitCode: number;
  readonly isOomKilled: boolean;
  /** Why it could not start. */
  readonly error: string;
  /** How often its restart policy has started it, and how long that waited the last time. */
  readonly restarts: number;
  readonly backoffMs: number;
  /** The command that has ended it, or is doing so. Its restart policy then leaves it alone. */
  readonly endedBy?: 'stop' | 'restart' | undefined;
  /** Empty unless it runs. */
  readonly published: readonly PublishedPort[];
  /** Its address in each of its networks, which is empty unless it runs. */
  readonly addresses: Readonly<Record<string, string>>;
}

export const CONTAINERS = 'docker/containers';

/** Oldest first. */
export function* laptopContainers(): Run<readonly LaptopContainer[]> {
  return ((yield* recall(CONTAINERS)) ?? []) as readonly LaptopContainer[];
}

/** Empty if the container is not in that network, or does not run. */
export const addressIn = (addresses: LaptopContainer['addresses'], network: string): string =>
  Object.hasOwn(addresses, network) ? (addresses[network] as string) : '';

export interface Network {
  readonly id: string;
  readonly name: string;
  readonly driver: string;
  /** The first two numbers of its addresses. Only a bridge has them. */
  readonly prefix?: string;
}

/** The note with the networks that the user has created. */
export const NETWORKS = 'docker/networks';

export const predefinedNetworks = (): Network[] => [
  { id: sha256Hex('network bridge'), name: 'bridge', driver: 'bridge', prefix: '172.17' },
  { id: sha256Hex('network host'), name: 'host', driver: 'host' },
  { id: sha256Hex('network none'), name: 'none', driver: 'null' },
];

export function* createdNetworks(): Run<readonly Network[]> {
  return ((yield* recall(NETWORKS)) ?? []) as readonly Network[];
}
