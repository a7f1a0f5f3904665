import type { ImageStatusResponse, NetworkProbeResponse } from '../../os/cri/messages.ts';
import { answerTo, calls } from './call.ts';
import { always, type MessageTypes } from './type.ts';

/** Between kubelet, containerd and the CNI plugin. */
export const RUNTIME: MessageTypes = {
  ...calls(['runPodSandbox', 'cniAdd', 'pullImage', 'createContainer', 'startContainer', 'stopContainer'], {
    carries: always,
  }),
  ...calls([
    'podSandboxStatus',
    'stopPodSandbox',
    'removePodSandbox',
    'imageStatus',
    'removeContainer',
    'listPods',
    'getContainerEvents',
    'runtimeStatus',
    'listPodStats',
    'listUsage',
    'execSync',
    'networkProbe',
    'readLogs',
    'writeVolume',
    'mountDisk',
    'unmountDisk',
    'readDisk',
    'writeDisk',
    'cniDel',
    'cniConfig',
  ]),
  imageStatusResponse: answerTo<ImageStatusResponse>('imageStatus', ({ image }) => image !== undefined),
  networkProbeResponse: answerTo<NetworkProbeResponse>('networkProbe', ({ outcome }) => outcome === 'connected'),
  cniResult: {
    means: ({ body }, who, whom) => ({ say: 'replied', who, whom, outcome: 'done', address: body.ip }),
  },
  containerEvent: { means: (_, who) => ({ say: 'container-told', who }) },
  resumeProbes: { means: () => ({ say: 'probes-resumed' }) },
  pullProgress: { means: (_, who) => ({ say: 'image-progress', who }) },
  diskUsage: { means: (_, who) => ({ say: 'disk-measured', who }) },
  memoryNotification: { means: (_, who) => ({ say: 'memory-short', who }) },
};
