/** At a fixed speed, Kubernetes can wait for minutes. A story skips such a wait by itself. */

import type { Pod } from '../../../model/api/generated/types.ts';
import { shortHost } from '../../../model/machines/short-host.ts';
import { viewOf } from '../../../model/views/components.ts';
import { virtualTime } from '../../../scene/kit/api-time.ts';
import { Evictions } from '../../../scene/kit/evictions.ts';
import { OVERDUE_SECONDS, secondsSinceHeartbeat } from '../../../scene/kit/heartbeats.ts';
import { foremost, nodeStatus, replicasOf } from '../../../scene/kit/status.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import { call } from '../../session/calls.ts';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import type { Session } from '../../session/session.ts';
import type { Choice } from '../selection/choice.ts';

/** The interval at which the node controller looks at the heartbeats. */
const MONITOR_PERIOD_SECONDS = 5;

export function longWait(session: Session): Choice | undefined {
  const { mirror, playback } = session;
  const isWatched = mirror.health.every(({ id, state }) => id !== 'controllers' || state === 'works');
  if (playback.getState().speed === 'story' || !isWatched) return undefined;
  const skipping = (label: string, to: number): Choice => ({
    id: 'wait',
    label,
    run: () => void call(session, 'run', 'pass', to),
  });
  const evictions = new Evictions(mirror);
  const manager = viewOf(foremost(replicasOf(mirror, 'controller-manager')), 'controller-manager');
  const graceMs = manager?.controllers.find((one) => one.graceMs)?.graceMs;
  for (const name of mirror.machineNames()) {
    const silent = secondsSinceHeartbeat(mirror, name) ?? 0;
    const left = graceMs === undefined ? 0 : Math.ceil(graceMs / 1_000) + MONITOR_PERIOD_SECONDS - silent;
    // A large cluster leaves the heartbeats of healthy nodes out of its frames.
    const mayBeSilent = !mirror.machine(name)?.running.includes('kubelet') || !mirror.isCrowded;
    if (mayBeSilent && silent > OVERDUE_SECONDS && left > 0 && nodeStatus(mirror, name).isReady)
      return skipping(TEXT.waits.silent(shortHost(name), left), mirror.now + left * 1_000);
    const at = evictions.nextAt([{ name }]);
    if (at !== undefined && at > mirror.now)
      return skipping(TEXT.waits.eviction(shortHost(name), evictions.countdown([{ name }]) ?? ''), at);
  }
  for (const { pod: key = '' } of diagnosisStore(session).getState().findings) {
    const pod = mirror.object<Pod>(key);
    const at = pod && nextRestartOf(pod);
    if (pod && at !== undefined && at > mirror.now) return skipping(TEXT.waits.restart(pod.metadata.name), at);
  }
  return undefined;
}

/** The kubelet states the length of a back-off only in its message. The API rounds times down to a second. */
function nextRestartOf({ status }: Pod): number | undefined {
  for (const { state, lastState } of [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]) {
    const [, minutes = 0, seconds] = /^back-off (?:(\d+)m)?(\d+)s/.exec(state?.waiting?.message ?? '') ?? [];
    const endedAt = virtualTime(lastState?.terminated?.finishedAt);
    if (seconds !== undefined && endedAt !== undefined)
      return endedAt + (60 * Number(minutes) + Number(seconds) + 1) * 1_000;
  }
  return undefined;
}
