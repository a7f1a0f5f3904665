/** What the `docker` command asks of its daemon. Each request is answered with a `machineResponse`. */
import type { StreamInput } from '../../../api/client/kubelet-api.ts';
import type { BaseBody } from '../../../kernel/types.ts';
import type { BuiltImage, NamedImage } from '../../../os/cri/built-image.ts';
import type { Connect } from '../../../os/network/messages.ts';
import type { HttpReply, HttpRequest } from '../../../os/shell/network.ts';
import type { Process } from '../../../os/shell/world.ts';
import type { Dict } from '../../go-template/values.ts';
import type { Copied, CopyRequest } from '../../node-tools/copied-files.ts';
import type { ContainerSpec } from '../container-spec.ts';

interface OfContainer {
  readonly id: string;
}

/** How a container or a command in it has ended. A container that goes on running has no code. */
export interface Ending {
  readonly exitCode?: number;
}

export interface LogOptions {
  readonly tail?: number | undefined;
  readonly since?: number | undefined;
  readonly until?: number | undefined;
  readonly timestamps?: boolean;
  readonly follows?: boolean;
}

export interface ExecOptions {
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string | undefined;
  readonly user: string | undefined;
  readonly hasTty: boolean;
  readonly isDetached: boolean;
  readonly input: string | undefined;
  readonly size: StreamInput['size'];
}

export interface Activity {
  readonly processes: readonly Process[];
  readonly cpuMillis: number;
  readonly memoryBytes: number;
  /** Without a limit of its own, a container has the laptop's memory. */
  readonly memoryLimitBytes: number;
}

export interface DockerCalls {
  /** The result has the container's id. */
  readonly create: {
    readonly asked: { readonly spec: ContainerSpec; readonly image: NamedImage };
    readonly result: OfContainer;
  };
  /** With `attaches`, its output is streamed and the answer comes at its end. */
  readonly start: { readonly asked: OfContainer & { readonly attaches?: boolean }; readonly result: Ending };
  readonly stop: {
    readonly asked: OfContainer & {
      readonly by: 'stop' | 'restart';
      readonly seconds: number | undefined;
      readonly signal: string | undefined;
    };
    readonly result: Ending;
  };
  readonly kill: { readonly asked: OfContainer & { readonly signal: string }; readonly result: Ending };
  readonly wait: { readonly asked: OfContainer; readonly result: Ending };
  /** The result has the size of what the container had written. */
  readonly remove: {
    readonly asked: OfContainer & { readonly isForced?: boolean; readonly withVolumes?: boolean };
    readonly result: { readonly bytes: number };
  };
  readonly rename: { readonly asked: OfContainer & { readonly name: string }; readonly result: object };
  readonly logs: { readonly asked: OfContainer & LogOptions; readonly result: Ending };
  readonly exec: { readonly asked: OfContainer & ExecOptions; readonly result: Ending };
  readonly copy: { readonly asked: OfContainer & CopyRequest; readonly result: { readonly files: Copied | string } };
  readonly inspect: { readonly asked: OfContainer; readonly result: Dict };
  readonly activity: { readonly asked: OfContainer; readonly result: Activity };
  /** `changes` are instructions of a Dockerfile. */
  readonly commit: {
    readonly asked: OfContainer & { readonly changes: readonly string[] };
    readonly result: BuiltImage;
  };
  /** Without a name, the volume gets a random one. */
  readonly createVolume: { readonly asked: { readonly name: string }; readonly result: { readonly name: string } };
  readonly removeVolume: { readonly asked: { readonly name: string }; readonly result: { readonly bytes: number } };
  readonly createNetwork: { readonly asked: { readonly name: string }; readonly result: OfContainer };
  readonly removeNetwork: { readonly asked: { readonly name: string }; readonly result: object };
  readonly join: { readonly asked: OfContainer & { readonly network: string }; readonly result: object };
  readonly leave: { readonly asked: OfContainer & { readonly network: string }; readonly result: object };
  /** A request of the laptop to a published port. */
  readonly http: {
    readonly asked: { readonly port: number; readonly request: HttpRequest };
    readonly result: HttpReply;
  };
}

export type Asked<Verb extends keyof DockerCalls> = DockerCalls[Verb]['asked'];

export type DockerCall = { [Verb in keyof DockerCalls]: { readonly verb: Verb } & Asked<Verb> }[keyof DockerCalls];

/** The result of any call that the daemon has refused. */
export interface Refusal {
  readonly refused: string;
  /** It is a limit of the model, and `refused` names what is not modelled. */
  readonly isNotModelled?: true;
}

export interface DockerRequest extends BaseBody {
  readonly type: 'dockerRequest';
  readonly requestId: number;
  readonly call: DockerCall;
}

/** A container's request, on its way over one of Docker's networks. */
export interface DockerPacket extends BaseBody {
  readonly type: 'dockerPacket';
  readonly connect: Connect;
}

declare module '../../../kernel/types.ts' {
  interface Bodies {
    docker: DockerRequest | DockerPacket;
  }
}
