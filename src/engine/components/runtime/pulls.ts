import { extended } from '../../api/share.ts';
import { part } from '../../kernel/parts.ts';
import type { Table } from '../../kernel/table.ts';
import { type Address, type Body, type Effect, type Env, type Message, send, timer } from '../../kernel/types.ts';
import type { ImageStatusRequest, PullImage, PullProgress, RuntimeStatus } from '../../os/cri/messages.ts';
import { REGISTRIES, type Registries } from '../../os/cri/registries.ts';
import { parseImageReference } from './image-reference.ts';
import { storeImage } from './image-store.ts';
import { imageFor, refusalOf, registryDown } from './images.ts';
import type { ContainerdState, Pull } from './state.ts';

/** Time to ask the registry what a tag means. */
const RESOLVE_MS = 350;
/** Download and unpacking together: about 30 MB a second. */
const BYTES_PER_MS = 30_000;
const QUARTERS = 4;

export function imageStatus(
  state: ContainerdState,
  { requestId, image, description }: ImageStatusRequest,
  message: Message,
): Effect[] {
  const parsed = parseImageReference(image);
  const isGiven =
    parsed.ok && description && !state.images.has(parsed.name) && !refusalOf(parsed.reference, state.config, true);
  if (isGiven) storeImage(state.images, image, description);
  const found = parsed.ok ? state.images.get(parsed.name) : undefined;
  const wrong = parsed.ok ? undefined : `couldn't parse image name "${image}": ${parsed.error}`;
  const body = {
    type: 'imageStatusResponse',
    reply: true,
    requestId,
    ...(found && { image: found }),
    ...(wrong && { code: 'InvalidArgument', error: wrong }),
  };
  return [send(message.from, body as Body), ...(isGiven ? statusEffects(state) : [])];
}

/** Starts a pull; the answer comes when the image is unpacked or the registry has refused. */
export function pullImage(
  state: ContainerdState,
  { requestId, image, description }: PullImage,
  message: Message,
): Effect[] {
  const key = String(state.nextId++);
  state.pulls.set(key, { from: message.from, requestId, image, quarter: -1, ...(description && { description }) });
  return [timer(`pull/${key}`, RESOLVE_MS, { periodic: false })];
}

export function pullTimer(state: ContainerdState, key: string, env: Env): Effect[] {
  let pull = state.pulls.get(key);
  if (!pull) return [];
  const parsed = parseImageReference(pull.image);
  if (!parsed.ok) {
    const error = `failed to parse image reference "${pull.image}": ${parsed.error}`;
    return end(state, key, pull, { code: 'InvalidArgument', error });
  }
  const { reference, name: full } = parsed;
  if (pull.quarter < 0) {
    const isDescribed = pull.description !== undefined;
    const registries = registriesOf(env);
    const plan = state.registryFaults.some((fault) => fault === '*' || fault === full)
      ? registryDown(reference)
      : ((registries && part('built-images').planPull(state, registries, reference, isDescribed)) ??
        refusalOf(reference, state.config, isDescribed));
    if (plan && 'code' in plan) return end(state, key, pull, { code: plan.code, error: plan.message });
    const present = state.images.get(full);
    if (plan) pull = extended(pull, plan);
    else if (present && (!isDescribed || (imageFor(pull).isAssumedHealthy && state.config.copied)))
      return end(state, key, pull, { image: present });
  }
  const { sizeBytes, known, base } = imageFor(pull);
  const { built, bytes: total = sizeBytes } = pull;
  const quarter = pull.quarter + 1;
  if (quarter === QUARTERS || total === 0) {
    const image = built
      ? part('built-images').addPulled(state, built, full)
      : storeImage(state.images, pull.image, pull.description);
    const result = known || base ? { image } : { image, note: noteOf(pull.image) };
    return [...end(state, key, pull, result), ...statusEffects(state)];
  }
  const quarterMs = total / BYTES_PER_MS / QUARTERS;
  const forDisplay = { from: env.now, until: env.now + quarterMs };
  state.pulls.set(key, extended(pull, { quarter, ...(built && { forDisplay }) }));
  const next = timer(`pull/${key}`, quarterMs, { periodic: false });
  if (quarter === 0) return [next];
  const progress: PullProgress = {
    type: 'pullProgress',
    reply: true,
    requestId: pull.requestId,
    image: pull.image,
    doneBytes: Math.round((total * quarter) / QUARTERS),
    totalBytes: total,
  };
  return [send(pull.from, progress), next];
}

/** Registries are no processes. What the user has put into them is read where the laptop has noted it. */
function registriesOf(env: Env): Registries | undefined {
  const { laptop } = (env.localState?.('kubectl', 'laptop') ?? {}) as {
    laptop?: { notes: Table<{ value: Registries }> };
  };
  return laptop?.notes.get(REGISTRIES)?.value;
}

const noteOf = (image: string): string =>
  `Image "${image}" is not in the model's catalogue: a plain server that starts, listens and runs until it is stopped stands in for it.`;

function end(state: ContainerdState, key: string, { from, requestId }: Pull, result: object): Effect[] {
  state.pulls.delete(key);
  return [send(from, { type: 'pullImageResponse', reply: true, requestId, ...result } as Body)];
}

/** Conditions and images of the runtime, to whoever listens. */
export function statusEffects(state: ContainerdState): Effect[] {
  return state.subscriber === '' ? [] : [send(state.subscriber, runtimeStatus(state, 0))];
}

export function answerStatus(state: ContainerdState, requestId: number, to: Address): Effect[] {
  return [send(to, runtimeStatus(state, requestId))];
}

function runtimeStatus(state: ContainerdState, requestId: number): RuntimeStatus {
  const networkReady = state.podSubnet !== '';
  return {
    type: 'runtimeStatusResponse',
    reply: true,
    requestId,
    runtimeReady: true,
    networkReady,
    networkReason: networkReady ? '' : 'NetworkPluginNotReady',
    networkMessage: networkReady ? '' : 'Network plugin returns error: cni plugin not initialized',
    images: [...state.images.values()],
  };
}
