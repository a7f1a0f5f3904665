import { describe, expect, it } from 'vitest';
import { createCluster } from '../engine/index.ts';
import type { MessageView } from '../model/cluster.ts';
import type { MessageFact } from './facts.ts';
import { messageLabel } from './index.ts';

const WEB = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: nginx, image: "nginx:1.27", readinessProbe: { httpGet: { port: 80 } } }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;

describe('labels of messages', () => {
  const cluster = createCluster({ seed: 1, workers: 2, profile: 'ha' });
  /** By what the code calls them. */
  const labels = new Map<string, string>();
  const note = ({ label, fact }: MessageView): void => {
    if (fact === undefined) return;
    labels.set(label.split(' ')[0] as string, messageLabel(fact));
    said.add(messageLabel(fact));
  };
  cluster.observe(({ happened, inFlight }) => [...happened, ...inFlight].forEach(note));
  const said = new Set<string>();
  cluster.apply(WEB);
  for (let i = 0; i < 200; i++) cluster.advance(100);

  it('say what people would', () => {
    for (const label of [
      'is web there already?',
      'new Deployment web',
      'a ReplicaSet for web',
      'asks for a sandbox',
      'pull nginx:1.27',
      'new rules',
      'still leads',
    ])
      expect(said).toContain(label);
  });

  it('are short, and never names of the code', () => {
    expect(labels.size).toBeGreaterThan(40);
    for (const [name, label] of labels) {
      expect(label).not.toMatch(/undefined|\[object/);
      expect(label.split(' ').length).toBeLessThan(9);
      if (/^[A-Z][a-z]+[A-Z]/.test(name)) expect(label).not.toContain(name);
    }
  });

  it('count what is told as one', () => {
    const wish: MessageFact = {
      say: 'object-wanted',
      who: 'replicaset-controller',
      verb: 'create',
      kind: 'Pod',
      resource: 'pods',
      owner: 'web-55f6b',
    };
    expect(messageLabel(wish)).toBe('a pod for web-55f6b');
    expect(messageLabel({ ...wish, count: 3 })).toBe('3 pods for web-55f6b');
  });
});
