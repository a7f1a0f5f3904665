import { describe, expect, it } from 'vitest';
import type { Pod } from '../api/generated/types.ts';
import { shortPodName } from './pod-names.ts';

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

describe('the name under a pod', () => {
  const named = (name: string, hash?: string): Pod =>
    pod({}, { name, labels: hash === undefined ? {} : { 'pod-template-hash': hash } });

  it('leaves out the hash, then the middle', () => {
    expect(shortPodName(named('web-7c9f5-q2xkd', '7c9f5'))).toBe('web-q2xkd');
    expect(shortPodName(named('nginx-deployment-7c9f5-q2xkd', '7c9f5'))).toBe('ngin…q2xkd');
    expect(shortPodName(named('redis-cluster-0'))).toBe('redis-cl…0');
    expect(shortPodName(named('averyveryverylongname'))).toBe('averyvery…');
  });
});
