/** The calls of CRI that create, start and end containers. */

import type { ContainerUser } from '../../../model/api/generated/types.ts';
import type { BaseBody } from '../../kernel/types.ts';
import type { ContainerConfig } from './configs.ts';
import type { CriResponse } from './response.ts';

export interface CreateContainer extends BaseBody {
  readonly type: 'createContainer';
  readonly requestId: number;
  readonly podSandboxId: string;
  readonly config: ContainerConfig;
}
export interface CreateContainerResponse extends CriResponse {
  readonly type: 'createContainerResponse';
  readonly containerId: string;
}

export interface StartContainer extends BaseBody {
  readonly type: 'startContainer';
  readonly requestId: number;
  readonly containerId: string;
}
export interface StartContainerResponse extends CriResponse {
  readonly type: 'startContainerResponse';
  readonly runsAs?: ContainerUser['linux'];
  /** When the process began to run. */
  readonly startedAt: number;
}

/** Stop signal, then SIGKILL after the timeout; 0 is SIGKILL at once. The answer comes when it has stopped. */
export interface StopContainer extends BaseBody {
  readonly type: 'stopContainer';
  readonly requestId: number;
  readonly containerId: string;
  readonly timeoutSeconds: number;
}
export interface StopContainerResponse extends CriResponse {
  readonly type: 'stopContainerResponse';
}

/** A dead container that is not needed any more, with its log. */
export interface RemoveContainer extends BaseBody {
  readonly type: 'removeContainer';
  readonly requestId: number;
  readonly containerId: string;
}
export interface RemoveContainerResponse extends CriResponse {
  readonly type: 'removeContainerResponse';
}

export interface ContainerStatus {
  readonly id: string;
  readonly podSandboxId: string;
  readonly podUid: string;
  readonly name: string;
  readonly attempt: number;
  readonly state: 'CREATED' | 'RUNNING' | 'EXITED' | 'UNKNOWN';
  readonly createdAt: number;
  /** 0 while it has not happened. */
  readonly startedAt: number;
  readonly finishedAt: number;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError`, `Unknown`; '' while it runs. */
  readonly reason: string;
  /** Termination message, or why it could not start. */
  readonly message: string;
  /** Name of the image, as the status shows it: `docker.io/library/nginx:1.27`. */
  readonly image: string;
  /** `docker.io/library/nginx@sha256:...`. */
  readonly imageRef: string;
  readonly hash: string;
  /** Whom it runs as, if its image has a say in that. */
  readonly runsAs?: ContainerUser['linux'];
}
