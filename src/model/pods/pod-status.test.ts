import { describe, expect, it } from 'vitest';
import type { Pod } from '../api/generated/types.ts';
import { podState } from './pod-status.ts';

function pod(
  status: object,
  metadata: object = {},
  spec: object = { nodeName: 'n', containers: [{ name: 'c' }] },
): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web', namespace: 'default', ...metadata },
    spec,
    status,
  } as Pod;
}

const container = (state: object, ready = false): object => ({
  containerStatuses: [{ name: 'c', ready, restartCount: 2, state }],
});
const isReady = { conditions: [{ type: 'Ready', status: 'True' }] };

describe('the look of a pod', () => {
  it.each([
    ['pending', 'Pending', pod({ phase: 'Pending' }, {}, { containers: [{ name: 'c' }] })],
    [
      'starting',
      'ContainerCreating',
      pod({ phase: 'Pending', ...container({ waiting: { reason: 'ContainerCreating' } }) }),
    ],
    ['running', 'Running', pod({ phase: 'Running', ...isReady, ...container({ running: {} }, true) })],
    ['not-ready', 'Running', pod({ phase: 'Running', ...container({ running: {} }) })],
    [
      'crash-loop',
      'CrashLoopBackOff',
      pod({ phase: 'Running', ...container({ waiting: { reason: 'CrashLoopBackOff' } }) }),
    ],
    [
      'crash-loop',
      'ImagePullBackOff',
      pod({ phase: 'Pending', ...container({ waiting: { reason: 'ImagePullBackOff' } }) }),
    ],
    ['crash-loop', 'Error', pod({ phase: 'Running', ...container({ terminated: { exitCode: 1, reason: 'Error' } }) })],
    [
      'succeeded',
      'Completed',
      pod({ phase: 'Succeeded', ...container({ terminated: { exitCode: 0, reason: 'Completed' } }) }),
    ],
    ['failed', 'Error', pod({ phase: 'Failed', ...container({ terminated: { exitCode: 1, reason: 'Error' } }) })],
    [
      'terminating',
      'Terminating',
      pod({ phase: 'Running', ...isReady, ...container({ running: {} }, true) }, { deletionTimestamp: 'x' }),
    ],
    ['unknown', 'Unknown', pod({ phase: 'Running', reason: 'NodeLost' }, { deletionTimestamp: 'x' })],
  ])('is %s when kubectl says %s', (look, text, given) => {
    expect(podState(given)).toMatchObject({ look, text });
  });

  it('says which init container runs', () => {
    const spec = { nodeName: 'n', containers: [{ name: 'c' }], initContainers: [{ name: 'a' }, { name: 'b' }] };
    const initContainerStatuses = [
      { name: 'a', restartCount: 0, ready: true, state: { terminated: { exitCode: 0 } } },
      { name: 'b', restartCount: 0, ready: false, state: { running: {} } },
    ];
    expect(podState(pod({ phase: 'Pending', initContainerStatuses }, {}, spec)).text).toBe('Init:1/2');
  });

  it('counts a sidecar among the containers, as kubectl does', () => {
    const spec = {
      nodeName: 'n',
      containers: [{ name: 'c' }],
      initContainers: [{ name: 's', restartPolicy: 'Always' }],
    };
    const initContainerStatuses = [{ name: 's', restartCount: 1, ready: true, started: true, state: { running: {} } }];
    const status = { phase: 'Running', ...isReady, ...container({ running: {} }, true), initContainerStatuses };
    expect(podState(pod(status, {}, spec))).toMatchObject({ ready: 2, containers: 2, restarts: 3 });
  });
});
