import { expect, it } from 'vitest';
import type { FaultValues } from '../../words/facts.ts';
import { faultInDigest } from './fault-in-digest.ts';

/**
 * Digests of saved runs count these sentences in (src/runs/saving/digest.ts): a run that was saved while something was broken
 * would be taken for another one if they changed.
 */
it.each<[string, FaultValues]>([
  ['kind-worker has no power.', { kind: 'node-power-off', target: 'kind-worker' }],
  ['kind-worker reboots.', { kind: 'node-reboot', target: ['kind-worker'] }],
  ['kubelet on kind-worker is stopped.', { kind: 'kubelet-stop', target: 'kind-worker' }],
  ['containerd on kind-worker is stopped.', { kind: 'runtime-stop', target: 'kind-worker' }],
  [
    'kube-proxy on kind-worker is down and crashes again at each start.',
    { kind: 'kube-proxy-stop', target: 'kind-worker' },
  ],
  ['The scheduler on cp crashed.', { kind: 'component-crash', target: 'scheduler@cp', stay: false }],
  ['The API server on cp is down and crashes again at each start.', crash({ target: 'apiserver@cp', stay: true })],
  ['etcd on cp is down and crashes again at each start.', crash({ target: 'etcd@cp', forMs: 5 })],
  ['kubelet on cp does everything 1.5 s late.', { kind: 'component-slow', target: 'kubelet@cp', ms: 1_500 }],
  ['one is cut off from everything else.', { kind: 'partition', target: ['one'] }],
  ['one, two and coredns on cp are cut off from six.', cut({ target: ['one', 'two', 'coredns@cp'], to: ['six'] })],
  ['Nothing from one reaches six; the other way is open.', cut({ target: ['one'], to: ['six'], oneWay: true })],
  [
    'Messages between one and six take 200 ms longer each way.',
    { kind: 'link-latency', target: ['one'], to: ['six'], ms: 200, jitterMs: 0 },
  ],
  [
    'Messages between one and everything else take 200 ms to 1.2 s longer each way.',
    { kind: 'link-latency', target: ['one'], ms: 200, jitterMs: 1_000 },
  ],
  [
    '30 % of what travels between one and six is lost.',
    { kind: 'message-drop', target: ['one'], to: ['six'], rate: 0.3 },
  ],
  ['The disk of etcd on cp takes 500 ms for each fsync.', { kind: 'etcd-slow-disk', target: 'etcd@cp', fsyncMs: 500 }],
  ['The data of etcd on cp is gone.', { kind: 'etcd-disk-loss', target: 'etcd@cp' }],
  ['A container of default/web crashed.', { kind: 'container-crash', target: 'default/web' }],
  [
    'A container of default/web was killed for using more memory than its limit.',
    { kind: 'container-oom', target: 'default/web' },
  ],
  ['The image registry does not answer.', { kind: 'image-pull-error' }],
  ['The registry does not give out nginx.', { kind: 'image-pull-error', target: 'nginx' }],
  ['Probes of default/web fail.', { kind: 'probe-fail', target: 'default/web' }],
  ['The liveness probes of default/web fail.', { kind: 'probe-fail', target: 'default/web', probe: 'liveness' }],
  ['The clock of cp is 5 min slow.', { kind: 'clock-skew', target: 'cp', ms: -300_000 }],
  ['The clock of cp is 24 h fast.', { kind: 'clock-skew', target: 'cp', ms: 86_400_000 }],
  ['Something else breaks every now and then.', { kind: 'chaos', seed: 1, everyMs: 30_000 }],
])('says for good: %s', (sentence, fault) => {
  expect(faultInDigest(fault)).toBe(sentence);
});

function crash(values: object): FaultValues {
  return { kind: 'component-crash', ...values };
}

function cut(values: object): FaultValues {
  return { kind: 'partition', ...values };
}
