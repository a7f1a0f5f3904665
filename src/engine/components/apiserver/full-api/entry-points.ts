import type { Status } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { ApiRequest } from '../../../api/client/messages.ts';
import { kinds } from '../../../api/kinds/index.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { part } from '../../../kernel/parts.ts';
import type { Address, Effect, Env } from '../../../kernel/types.ts';
import type { ConnectAnswer } from '../../../os/network/messages.ts';
import type { Admission } from '../admission/plugin.ts';
import type { Handling, Result } from '../server.ts';
import type { ApiServerState, Progress, Watcher } from '../state.ts';

/** What webhooks and policies are asked about. */
export interface Attempt {
  readonly operation: string;
  readonly object?: KubernetesObject | undefined;
  readonly old?: KubernetesObject | undefined;
}

/** Handles a request from the beginning. */
export type Serve = (
  state: ApiServerState,
  env: Env,
  from: Address,
  request: ApiRequest,
  attempt: number,
  fresh: ReadonlyMap<string, KubernetesObject | null>,
  since: number,
  progress?: Progress,
) => Effect[];

/** Where the rest of the API server calls the code of this folder, which is loaded on first use. */
interface FullApi {
  /** Runs `handle`, and holds the request whenever it has to wait for webhooks. */
  handle(handling: Handling, handle: (handling: Handling) => Result, progress: Progress | undefined): Result;
  /** `plugins` runs the built-in plugins again when a policy or a webhook has changed the object. */
  mutate(
    handling: Handling,
    attempt: Attempt,
    plugins?: (object: KubernetesObject) => Admission,
  ): Admission | undefined;
  validate(handling: Handling, attempt: Attempt): Status | undefined;
  takeAnswer(state: ApiServerState, env: Env, answer: ConnectAnswer, serve: Serve): Effect[];
  takeTimer(state: ApiServerState, env: Env, key: string, serve: Serve): Effect[];
  /** Opens a watch whose objects a webhook converts. Without `after` it begins with the objects that exist. */
  openWatch(state: ApiServerState, env: Env, watcher: Watcher, after: number | undefined): Effect[];
  openApiDocument(path: string, served: readonly Kind[], version?: string): object | undefined;
  /** The user that a token names, if it is still valid. */
  userOfAccountToken(state: ApiServerState, env: Env, token: string): string;
  /** The node to which a token is bound, directly or through its pod. */
  nodeOfToken(state: ApiServerState, token: string): string | undefined;
  reviewToken(handling: Handling, spec: object): Result;
  /** The policies with the status that they should have. */
  checkedPolicies(state: ApiServerState): KubernetesObject[];
}

/** The keys of this folder's timers begin with it. */
export const WEBHOOK_TIMER = 'webhook/';
/** With a watcher's key: there are changes to convert for it. */
export const CONVERT_TIMER = `${WEBHOOK_TIMER}watch/`;

const CONFIGURATIONS = [
  kinds.mutatingwebhookconfigurations,
  kinds.validatingwebhookconfigurations,
  kinds.mutatingadmissionpolicybindings,
  kinds.validatingadmissionpolicybindings,
].map(({ storage }) => storage);

/** Whether a webhook or a policy may have a say in the request. */
export function mayCallOut({ state, info, request }: Handling): boolean {
  if (info.resource.custom?.conversionWebhook) return true;
  const isAdmitted = request.method !== 'GET' || info.subresource !== '';
  return isAdmitted && CONFIGURATIONS.some((one) => state.objects.hasAny('collection', one));
}

/** Both phases of admission, for a request between whose phases nothing happens. Only a refusal or a change is returned. */
export function admitWhole(handling: Handling, attempt: Attempt): { status?: Status; object?: KubernetesObject } {
  if (!handling.journal) return {};
  const mutated = part('full-api').mutate(handling, attempt) ?? {};
  const status = 'status' in mutated ? mutated.status : part('full-api').validate(handling, { ...attempt, ...mutated });
  return status ? { status: status as Status } : mutated;
}

declare module '../../../kernel/parts.ts' {
  interface Parts {
    'full-api': FullApi;
  }
}
