import { type Address, type Effect, send } from '../../kernel/types.ts';
import type { UpdateContainerResources, UpdateContainerResourcesResponse } from '../../os/cri/messages.ts';
import { account } from './memory.ts';
import { chargedBytes, memoryOf } from './processes.ts';
import type { ContainerdState } from './state.ts';
import { recordUse } from './use-record.ts';
import { followChange } from './work/shares.ts';

/** Gives a running container other limits, unless it uses more memory than it would be allowed. */
export function updateResources(
  state: ContainerdState,
  { requestId, containerId, linux, pod }: UpdateContainerResources,
  from: Address,
  now: number,
): Effect[] {
  const row = state.containers.get(containerId);
  const limit = linux.memoryLimitBytes ?? 0;
  const answer: UpdateContainerResourcesResponse = { type: 'updateContainerResourcesResponse', reply: true, requestId };
  if (row !== undefined && limit > 0 && limit < memoryOf(row)) {
    const error = `cannot decrease memory limits: attempting to set container "${row.config.name}" memory limit (${limit}) below current usage (${memoryOf(row)})`;
    return [send(from, { ...answer, error })];
  }
  if (row === undefined) return [send(from, answer)];
  const sandbox = pod && state.sandboxes.get(row.podSandboxId);
  if (sandbox) state.sandboxes.set(sandbox.id, { ...sandbox, config: { ...sandbox.config, resources: pod } });
  const resized = { ...row, config: { ...row.config, linux: { ...row.config.linux, ...linux } } };
  state.containers.set(containerId, resized);
  recordUse(state, row, resized, now);
  if (row.state !== 'RUNNING') return [send(from, answer)];
  followChange(state, row, resized, now);
  return [send(from, answer), ...account(state, resized, chargedBytes(resized) - chargedBytes(row), now)];
}
