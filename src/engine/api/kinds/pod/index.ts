import type { Pod } from '../../../../model/api/generated/types.ts';
import { selectable } from '../fields.ts';
import { kind, PROXY_VERBS, subresource } from '../kind.ts';
import { podCells } from './cells.ts';
import { defaultPod } from './defaults.ts';
import { preparePodForResize, validatePodResize } from './resize.ts';
import { podStatusWarnings, validatePodStatusUpdate } from './status.ts';
import { preparePodForCreate, preparePodForDebug, preparePodForStatusUpdate, preparePodForUpdate } from './strategy.ts';
import { validatePodUpdate } from './update.ts';
import { podUsage } from './usage.ts';
import { validatePodCreate, validatePodDebugUpdate } from './validation.ts';
import { podWarnings } from './warnings.ts';

export const pod = kind<Pod>('v1', 'Pod', {
  shortNames: ['po'],
  categories: ['all'],
  subresources: [
    subresource('attach', 'PodAttachOptions', ['create', 'get']),
    subresource('binding', 'Binding', ['create']),
    subresource('ephemeralcontainers', 'Pod'),
    { ...subresource('eviction', 'Eviction', ['create']), group: 'policy', version: 'v1' },
    subresource('exec', 'PodExecOptions', ['create', 'get']),
    subresource('log', 'Pod', ['get']),
    subresource('portforward', 'PodPortForwardOptions', ['create', 'get']),
    subresource('proxy', 'PodProxyOptions', PROXY_VERBS),
    subresource('resize', 'Pod'),
    subresource('status', 'Pod'),
  ],
  isShownWhenDeleted: true,
  defaults: defaultPod,
  hasGeneration: true,
  keptByStatus: ['deletionTimestamp', 'ownerReferences'],
  prepareForCreate: preparePodForCreate,
  prepareForUpdate(pod, old, subresource, version) {
    if (subresource === 'status') return preparePodForStatusUpdate(pod, old);
    if (subresource === 'resize') return preparePodForResize(pod, old, version);
    return subresource === 'ephemeralcontainers' ? preparePodForDebug(pod, old) : preparePodForUpdate(pod, old);
  },
  checks: {
    create: validatePodCreate,
    update: validatePodUpdate,
    status: validatePodStatusUpdate,
    resize: validatePodResize,
    ephemeralcontainers: validatePodDebugUpdate,
  },
  warnings: podWarnings,
  statusWarnings: podStatusWarnings,
  columns: {
    names: 'Name,Ready,Status,Restarts,Age,IP*,Node*,Nominated Node*,Readiness Gates*',
    cells: podCells,
  },
  usage: podUsage,
  fields: {
    ...selectable(
      'spec.restartPolicy',
      'spec.schedulerName',
      'spec.serviceAccountName',
      'status.podIP',
      'status.nominatedNodeName',
    ),
    // The watches of every kubelet and of the scheduler ask for these two at each change.
    'spec.nodeName': ({ spec }) => spec?.nodeName,
    'status.phase': ({ status }) => status?.phase,
    'spec.hostNetwork': ({ spec }) => spec?.hostNetwork ?? false,
    'status.podIPs': ({ status }) => (status?.podIPs ?? []).map((entry) => entry.ip).join(','),
  },
});
