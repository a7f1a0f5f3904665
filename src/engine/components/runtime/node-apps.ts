/** What the runtime asks of the part that runs Node.js apps. */
import type { Effect, Env } from '../../kernel/types.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import type { ImageProgram } from './image-programs.ts';
import type { Asker, Container, ContainerdState } from './state.ts';
import type { ScriptContext } from './world.ts';

/** `run` is each of the programs in `OF_NODE`, and works in any shell's world. */
export interface NodeApps extends ImageProgram {
  /** Carries out a `ContainerWorld`'s `driveNode`. */
  drive(context: ScriptContext, env: Pick<Env, 'now' | 'wallNow'>, order: never): unknown;
  /** Runs the timers of a container's `apps`, and sends what those have left to send. */
  wake(state: ContainerdState, id: string, env: Env): Effect[];
  /** The network has answered a call. */
  hear(state: ContainerdState, asker: Extract<Asker, { for: 'app' }>, reply: HttpReply, env: Env): Effect[];
  /** The container has ended, and with it the connections of the requests that wait there. */
  hangUp(state: ContainerdState, row: Container, env: Env): Effect[];
}
