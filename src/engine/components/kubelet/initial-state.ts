import type { KubernetesObject } from '../../../model/api/object.ts';
import { newClient, newLimiter, newRecorder } from '../../api/client/index.ts';
import { defineTable } from '../../kernel/table.ts';
import type { EnvVariable, RuntimeImage } from '../../os/cri/messages.ts';
import { settingsOf } from './settings.ts';
import type {
  BackOff,
  Caller,
  CriCall,
  Found,
  KubeletConfig,
  KubeletState,
  PodWorker,
  ProbeWorker,
  Pull,
  Sum,
} from './state.ts';

export const NOT_READY_YET = 'container runtime status check may not have completed yet';

const byKey = (worker: PodWorker): string => worker.key;
const podsTable = defineTable<PodWorker>('kubelet/pods', { key: byKey, object: (worker) => worker.objects });
/** Also the table of a ConfigMap or Secret that is watched alone. */
export const newObjects = defineTable<KubernetesObject>('kubelet/objects');
const servicesTable = defineTable<KubernetesObject>('kubelet/services', {
  namespace: (service) => service.metadata.namespace,
});
const newMirrors = defineTable<KubernetesObject>('kubelet/mirrors');
const newFound = defineTable<Found>('kubelet/found');
const newDue = defineTable<number>('kubelet/due');
const newMarks = defineTable<true>('kubelet/marks');
const podOf = (_backOff: BackOff, key: string): string => key.slice(0, key.indexOf('/'));
const newBackOffs = defineTable<BackOff>('kubelet/backoffs', { pod: podOf });
const newImageBackOffs = defineTable<BackOff & { readonly error: string }>('kubelet/image-backoffs', { pod: podOf });
const newPulls = defineTable<Pull>('kubelet/pulls');
const newProbes = defineTable<ProbeWorker>('kubelet/probes', { pod: (probe) => probe.uid });
const newCalls = defineTable<CriCall>('kubelet/calls');
const newCallers = defineTable<Caller>('kubelet/callers');
const newSums = defineTable<Sum>('kubelet/sums');
const newImages = defineTable<RuntimeImage>('kubelet/images');
const newServiceEnv = defineTable<readonly EnvVariable[]>('kubelet/service-env');

/** Memory of a fresh kubelet: it remembers nothing of the one before. */
export function initialState(config: KubeletConfig): KubeletState {
  const { name } = config;
  const only = { fieldSelector: `metadata.name=${name}` };
  const client = newClient(
    config.apiServer,
    `system:node:${name}`,
    'kubelet',
    {
      pods: { path: '/api/v1/pods', query: { fieldSelector: `spec.nodeName=${name}` }, table: newObjects },
      node: { path: '/api/v1/nodes', query: only, table: newObjects },
      services: { path: '/api/v1/services', table: servicesTable },
    },
    config.credentials,
  );
  const { apiRate, eventRate } = settingsOf(config);
  return {
    config,
    startedAt: 0,
    startedWallAt: 0,
    client,
    recorder: newRecorder('kubelet', name),
    limiters: { api: newLimiter(...apiRate), events: newLimiter(...eventRate) },
    pods: podsTable(),
    mirrors: newMirrors(),
    kept: newMirrors(),
    found: newFound(),
    due: newDue(),
    waiting: newMarks(),
    unpublished: newMarks(),
    backOffs: newBackOffs(),
    imageBackOffs: newImageBackOffs(),
    pulls: newPulls(),
    probes: newProbes(),
    calls: newCalls(),
    callers: newCallers(),
    images: newImages(),
    serviceEnv: newServiceEnv(),
    ready: false,
    cleaned: false,
    isAdmissionDue: true,
    node: {
      registered: false,
      registering: false,
      registerDelayMs: 100,
      leaseUnderWay: false,
      leaseFailures: 0,
      renewedAt: 0,
      isAsleep: false,
      reportedAt: 0,
      statusUnderWay: false,
      statusAgain: false,
      everReady: false,
      startingReported: false,
      runtimeReady: false,
      runtimeDownSince: 0,
      networkReady: false,
      networkMessage: NOT_READY_YET,
      memoryPressure: false,
      pressureAt: 0,
    },
    mirroring: newMarks(),
    reserved: newMarks(),
    sums: newSums(),
    lastCall: 0,
  };
}
