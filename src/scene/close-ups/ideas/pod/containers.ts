/** A pod's containers in the order in which they start, and what each of them is doing. */
import type { Container, ContainerStatus, Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import { viewOf } from '../../../../model/views/components.ts';
import { refOf } from '../../../kit/sheet/acts.ts';
import { containerName, statusOf } from '../../../kit/sheet/opened-pod.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { isJustNow } from '../../../kit/sheet/slow-motion.ts';
import { TEXT } from './text.ts';

export type Doing = keyof typeof TEXT.doing;

export interface Member {
  readonly container: Container;
  readonly role: 'init' | 'sidecar' | 'app';
  /** Its place in the order of starting, from 1. The app's containers share the last. */
  readonly turn: number;
  readonly doing: Doing;
  readonly look: 'waits' | 'runs' | 'done' | 'fails';
  readonly restarts: number;
  /** Kubernetes' own word for a failure, and its message. With an exit code, that is the program's last log line. */
  readonly failure?: { readonly reason: string; readonly message: string; readonly exitCode?: number };
}

const REASONS: Readonly<Partial<Record<string, Doing>>> = {
  ErrImagePull: 'noImage',
  ImagePullBackOff: 'noImage',
  InvalidImageName: 'badImageName',
  ErrImageNeverPull: 'mayNotPull',
  CreateContainerConfigError: 'noSetting',
  CreateContainerError: 'cannotStart',
  RunContainerError: 'cannotStart',
  StartError: 'cannotStart',
  OOMKilled: 'noMemory',
};

export function membersOf(sheet: Sheet, pod: Pod): Member[] {
  const { initContainers: first = [], containers } = pod.spec;
  return [...first, ...containers].map((container, i) => {
    const role = i >= first.length ? 'app' : container.restartPolicy === 'Always' ? 'sidecar' : 'init';
    const status = statusOf(pod, container);
    const turn = Math.min(i, first.length) + 1;
    return {
      container,
      role,
      turn,
      restarts: status?.restartCount ?? 0,
      ...stateOf(sheet, pod, container, status, role),
    };
  });
}

export const wordsFor = ({ doing, restarts }: Member): string =>
  doing === 'runs' && restarts > 0 ? TEXT.restarted(restarts) : TEXT.doing[doing];

type State = Pick<Member, 'doing' | 'look' | 'failure'>;

const failing = (doing: Doing, reason: string, message = '', exitCode?: number): State => ({
  doing,
  look: 'fails',
  failure: { reason, message, exitCode },
});

function stateOf(
  sheet: Sheet,
  pod: Pod,
  container: Container,
  status: ContainerStatus | undefined,
  role: Member['role'],
): State {
  const { nodeName: node } = pod.spec;
  if (node === undefined) {
    const { reason, message } = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled') ?? {};
    return reason === 'Unschedulable' ? failing('noNode', reason, message) : { doing: 'needsNode', look: 'waits' };
  }
  if (sheet.state.machine(node)?.powered === false) return { doing: 'noPower', look: 'waits' };
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  const details = sheet.questions.ask({ ask: 'podDetails', pod: key, node });
  const { running, waiting, terminated } = status?.state ?? {};
  // The node knows of a crash before the API server does, and the first restart follows too quickly to be seen.
  const exit = details?.containers[container.name]?.lastExit;
  const end = sheet.ask('containerRuns', containerName(pod, container))?.findLast((run) => run.end)?.end;
  if (running && exit?.exitCode && !pod.metadata.deletionTimestamp && (exit.isCurrent || isJustNow(sheet, end?.at))) {
    sheet.isSlowed ||= !exit.isCurrent;
    return failing(REASONS[exit.reason] ?? 'crashed', exit.reason, exit.lastLine, exit.exitCode);
  }
  if (running) return { doing: role === 'init' ? 'prepares' : status?.ready ? 'runs' : 'unready', look: 'runs' };
  if (terminated?.exitCode === 0) return { doing: 'done', look: 'done' };
  if (terminated && pod.metadata.deletionTimestamp) return { doing: 'stopped', look: 'waits' };
  const reason = waiting?.reason ?? terminated?.reason ?? '';
  // After a change to an image that does not exist, the kubelet also reports the back-off of the old container.
  const isOutdated = reason === 'CrashLoopBackOff' && !status?.image.includes(container.image ?? '');
  const pull = isOutdated
    ? eventsOf(sheet, pod).findLast((one) => one.message?.includes(`"${container.image}"`))
    : undefined;
  if (pull?.reason === 'Failed' || pull?.reason === 'BackOff') return failing('noImage', reason, container.image);
  if (terminated || reason === 'CrashLoopBackOff') {
    const last = terminated ?? status?.lastState?.terminated;
    const doing = REASONS[last?.reason ?? ''] ?? (last?.exitCode === 0 ? 'keepsEnding' : 'crashed');
    return failing(
      doing,
      reason,
      details?.containers[container.name]?.lastExit?.lastLine,
      doing === 'cannotStart' ? undefined : last?.exitCode,
    );
  }
  const known = REASONS[reason];
  if (known === 'noImage') return failing(known, reason, container.image);
  if (known)
    return failing(/non-root|runAsNonRoot/.test(waiting?.message ?? '') ? 'isRoot' : known, reason, waiting?.message);
  if (pod.status?.phase === 'Failed') return failing('stopped', pod.status.reason ?? 'Failed', pod.status.message);
  const pulls = viewOf(sheet.state.component(`kubelet@${node}`), 'kubelet')?.pulls ?? [];
  if (pulls.some((one) => one.pod === key && one.container === container.name))
    return { doing: 'pulls', look: 'waits' };
  return (
    (details?.sandbox?.isReady ? undefined : setUpFailure(sheet, pod)) ?? {
      doing: reason === 'PodInitializing' ? 'waitsForTurn' : 'starts',
      look: 'waits',
    }
  );
}

const eventsOf = (sheet: Sheet, pod: Pod) =>
  (sheet.questions.ask({ ask: 'events', ref: refOf(keyIn(pod)) }) ?? []) as readonly {
    readonly reason?: string;
    readonly message?: string;
  }[];

/** A volume or a network that cannot be set up shows only in the pod's Events. */
function setUpFailure(sheet: Sheet, pod: Pod): State | undefined {
  const { reason, message } =
    eventsOf(sheet, pod).findLast((one) => /^Failed(Mount|AttachVolume|CreatePodSandBox)$/.test(one.reason ?? '')) ??
    {};
  if (reason === undefined) return undefined;
  return failing(reason === 'FailedCreatePodSandBox' ? 'noNetwork' : 'noVolume', reason, message);
}
