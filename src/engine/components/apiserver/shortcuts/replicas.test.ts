import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../model/api/generated/types.ts';
import type { ApiRequest, Call } from '../../../api/client/messages.ts';
import { recordOf } from '../record.ts';
import { cluster, merge, PODS, post } from '../test-calls.ts';
import type { TestServer } from '../test-server.ts';

const DEFAULT = '/api/v1/namespaces/default';
const container = { name: 'c', image: 'x:1' };
const replica = (spec: object = {}, metadata: object = {}): object => ({
  metadata: { generateName: 'web-', labels: { app: 'web' }, ...metadata },
  spec: { containers: [container], ...spec },
});
const daemon = (node: unknown): object => {
  const nodeSelectorTerms = [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] }];
  const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
  return replica({ affinity: { nodeAffinity } });
};

/** Pods to create, and other calls between them. */
type Step = object | Call;

/** All answers and records as text. A request with a query is never served from an original. */
function play(steps: readonly Step[], query: Call['query']): { texts: string[]; server: TestServer } {
  const server = cluster();
  const texts = steps.map((step, requestId) => {
    server.now += 400;
    if ('method' in step) return String(server.call(step).status);
    const request: ApiRequest = {
      type: 'apiRequest',
      requestId: 1000 + requestId,
      user: 'system:apiserver',
      agent: 'test',
      method: 'POST',
      path: PODS,
      body: step,
      query,
    };
    server.send('apiserver@test', request);
    const { stages, changes, sent, write } = recordOf(request) ?? {};
    return JSON.stringify([server.responses.at(-1), stages, changes, sent, write]);
  });
  return { texts, server };
}

const thrice = (body: object): object[] => [body, body, structuredClone(body)];
const between = (...calls: Call[]): Step[] => [...thrice(replica()), ...calls, ...thrice(replica())];
const create = (path: string, body: object): Call => ({ method: 'POST', path, body });
const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';

const CASES: Record<string, Step[]> = {
  'plain replicas': thrice(replica()),
  'init containers, volumes and gates': thrice(
    replica({
      initContainers: [{ ...container, name: 'init', volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
      volumes: [{ name: 'v', emptyDir: {} }],
      schedulingGates: [{ name: 'example.com/wait' }],
    }),
  ),
  'no token': thrice(replica({ automountServiceAccountToken: false })),
  'a token of its own': thrice(replica({ volumes: [{ name: 'kube-api-access-mine', emptyDir: {} }] })),
  "something else in the token's place": thrice(
    replica({
      containers: [{ ...container, volumeMounts: [{ name: 'v', mountPath: TOKEN_PATH }] }],
      volumes: [{ name: 'v', emptyDir: {} }],
    }),
  ),
  'a warning': thrice(replica({ unknown: 1 })),
  'the nodes of a DaemonSet': ['a', 'b', 'Not a name', 7, 'c'].map(daemon),
  'another template': [replica(), replica({ hostname: 'h' }), replica({}, { labels: { 'not a key': 'x' } }), replica()],
  'a new LimitRange': between(
    create(`${DEFAULT}/limitranges`, {
      metadata: { name: 'l' },
      spec: { limits: [{ type: 'Container', default: { cpu: '1' } }] },
    }),
  ),
  'a new default priority': between(
    create('/apis/scheduling.k8s.io/v1/priorityclasses', { metadata: { name: 'p' }, value: 5, globalDefault: true }),
  ),
  'a changed service account': between(
    merge(`${DEFAULT}/serviceaccounts/default`, { imagePullSecrets: [{ name: 's' }] }),
  ),
  'a stricter namespace': between(
    merge(DEFAULT, { metadata: { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } } }),
  ),
  'a quota that fills up': between(
    create(`${DEFAULT}/resourcequotas`, { metadata: { name: 'q' }, spec: { hard: { pods: '2' } } }),
    merge(`${DEFAULT}/resourcequotas/q/status`, { status: { hard: { pods: '2' }, used: { pods: '0' } } }),
  ),
};

describe('a pod that is copied from an earlier one', () => {
  it.each(Object.entries(CASES))('is what all stages would make of it: %s', (_name, steps) => {
    const copied = play(steps, undefined).texts;
    expect(copied).toEqual(play(steps, {}).texts);
    for (const [i, step] of steps.entries()) if ('method' in step) expect(copied[i]).toMatch(/^20/);
  });

  it('shares with it what does not differ', () => {
    const server = cluster();
    const [a, b] = ['a', 'b'].map((node) => post<Pod>(server, PODS, structuredClone(daemon(node))));
    expect(b?.metadata.labels).toBe(a?.metadata.labels);
    expect(b?.metadata.name).not.toBe(a?.metadata.name);
  });
});
