/** A pod's containers in the order in which they start, and what each of them is doing. The model says why one waits. */
import type { Container, ContainerStatus, Event, Pod } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import {
  type PodSurroundings,
  type PodWait,
  podSurroundingsIn,
  whyContainerWaits,
  whyPodWaits,
} from '../../../../model/pods/why-pod-waits.ts';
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

export function membersOf(sheet: Sheet, pod: Pod): Member[] {
  const { initContainers: first = [], containers } = pod.spec;
  const eventsOf = (): Event[] => (sheet.questions.ask({ ask: 'events', ref: refOf(keyIn(pod)) }) ?? []) as Event[];
  const around = { ...podSurroundingsIn(sheet.state), eventsOf };
  return [...first, ...containers].map((container, i) => {
    const role = i >= first.length ? 'app' : container.restartPolicy === 'Always' ? 'sidecar' : 'init';
    const status = statusOf(pod, container);
    const turn = Math.min(i, first.length) + 1;
    return {
      container,
      role,
      turn,
      restarts: status?.restartCount ?? 0,
      ...stateOf(sheet, pod, container, role, around),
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

function stateOf(sheet: Sheet, pod: Pod, container: Container, role: Member['role'], around: PodSurroundings): State {
  const { nodeName: node } = pod.spec;
  if (node === undefined) return withoutNode(pod, whyPodWaits(pod, around));
  if (sheet.state.machine(node)?.powered === false) return { doing: 'noPower', look: 'waits' };
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  const details = sheet.questions.ask({ ask: 'podDetails', pod: key, node });
  const status = statusOf(pod, container);
  const { running, waiting, terminated } = status?.state ?? {};
  // The node knows of a crash before the API server does, and the first restart follows too quickly to be seen.
  const exit = details?.containers[container.name]?.lastExit;
  const end = sheet.ask('containerRuns', containerName(pod, container))?.findLast((run) => run.end)?.end;
  if (running && exit?.exitCode && !pod.metadata.deletionTimestamp && (exit.isCurrent || isJustNow(sheet, end?.at))) {
    sheet.isSlowed ||= !exit.isCurrent;
    return ofExit(exit, exit.reason, exit.lastLine);
  }
  if (running) return { doing: whileRunning(role, status), look: 'runs' };
  if (terminated?.exitCode === 0) return { doing: 'done', look: 'done' };
  if (terminated && pod.metadata.deletionTimestamp) return { doing: 'stopped', look: 'waits' };
  const reason = waiting?.reason ?? terminated?.reason ?? '';
  if (terminated) return ofExit(terminated, reason, exit?.lastLine);
  const wait = status && whyContainerWaits(pod, status, around);
  if (wait?.because === 'exits') return ofExit(wait, reason, exit?.lastLine);
  if (wait?.because === 'image') return ofImage(wait.image, reason, waiting?.message);
  if (wait?.because === 'cannot-start') return failing(whyNoStart(reason, wait.message), reason, wait.message);
  if (pod.status?.phase === 'Failed') return failing('stopped', pod.status.reason ?? 'Failed', pod.status.message);
  const pulls = viewOf(sheet.state.component(`kubelet@${node}`), 'kubelet')?.pulls ?? [];
  if (pulls.some((one) => one.pod === key && one.container === container.name))
    return { doing: 'pulls', look: 'waits' };
  const ofPod = details?.sandbox?.isReady ? undefined : whyPodWaits(pod, around);
  if (ofPod?.because === 'mount') return failing('noVolume', ofPod.reason, ofPod.message);
  if (ofPod?.because === 'setup') return failing('noNetwork', ofPod.reason, ofPod.message);
  return { doing: reason === 'PodInitializing' ? 'waitsForTurn' : 'starts', look: 'waits' };
}

function withoutNode({ status }: Pod, wait: PodWait | undefined): State {
  const { reason, message } = status?.conditions?.find(({ type }) => type === 'PodScheduled') ?? {};
  if (wait === undefined || reason !== 'Unschedulable') return { doing: 'needsNode', look: 'waits' };
  const lacksVolume = wait.because === 'claim-missing' || wait.because === 'claim-unbound';
  return failing(lacksVolume ? 'noVolume' : 'noNode', reason, message);
}

function whileRunning(role: Member['role'], status: ContainerStatus | undefined): Doing {
  if (role === 'init') return 'prepares';
  return status?.ready ? 'runs' : 'unready';
}

/** `shown` is the reason that the container's status has now. */
function ofExit({ reason, exitCode }: { reason?: string; exitCode?: number }, shown: string, line?: string): State {
  if (reason === 'StartError') return failing('cannotStart', shown, line);
  if (reason === 'OOMKilled') return failing('noMemory', shown, line, exitCode);
  return failing(exitCode === 0 ? 'keepsEnding' : 'crashed', shown, line, exitCode);
}

function ofImage(image: string, reason: string, message?: string): State {
  if (reason === 'InvalidImageName') return failing('badImageName', reason, message);
  return reason === 'ErrImageNeverPull' ? failing('mayNotPull', reason, message) : failing('noImage', reason, image);
}

function whyNoStart(reason: string, message: string): Doing {
  if (/non-root|runAsNonRoot/.test(message)) return 'isRoot';
  return reason === 'CreateContainerConfigError' ? 'noSetting' : 'cannotStart';
}
