// @module-tag slow

import { describe, expect, it } from 'vitest';
import { bySuite } from '../../testing/effort.ts';
import { prepared, type Question } from './test-clusters.ts';
import { QUESTIONS } from './test-questions.ts';

const QUICK = [
  'a pod is deleted',
  'the ReplicaSet is scaled',
  'a pod is relabelled',
  'the Service’s selector has a typo',
  'the new image does not exist',
  'a node dies and comes back',
  'the scheduler returns',
  'the app is scaled without both',
  'a container crashes without the API server',
  'a pod is deleted without kube-proxy',
  'a ConfigMap of variables changes',
  'a StatefulSet’s node dies',
  'a quota is below what runs',
  'a quota just fits',
  'one of two policies is deleted',
  'the only pod is recreated',
  'the kubelet stops for a while',
  'a second drain times out',
  'a name is unique',
  'several Services are made, and one selects nothing',
  'a binding is deleted',
  'one of two bindings is deleted',
  'the users’ entry node is off for a while',
  'a proxy’s backend gets a new Service',
  'the controllers return after a deletion',
  'a command only reads',
  'a fault has no such target',
];

const question = (ask: string): Question => QUESTIONS.find((one) => one.ask === ask) as Question;

describe('what if', () => {
  it.each(bySuite({ ci: QUICK.map(question), long: QUESTIONS }))('$ask', (asked) => {
    const { cluster, steps } = prepared(asked);
    const { headline, sentence, facts } = cluster.whatIf(...steps);
    expect(headline).toMatch(/^(\S+ ){0,13}\S+$/);
    expect(headline).not.toMatch(/causes a problem/);
    for (const pattern of asked.says) expect(sentence).toMatch(pattern);
    expect(sentence.split(' ').length).toBeLessThanOrEqual(40);
    expect(sentence).toBe(facts.map((one) => one.sentence).join(' '));
    expect(facts.map(({ at }) => at)).toEqual(facts.map(({ at }) => at).sort((a, b) => a - b));
  });
});

describe('cluster.whatIf', () => {
  const { cluster, steps } = prepared(question('the ReplicaSet is scaled'));

  it('changes nothing, and gives the same answer again', () => {
    const digest = cluster.digest();
    const answer = cluster.whatIf(...steps);
    expect(cluster.digest()).toBe(digest);
    expect(cluster.whatIf(...steps)).toEqual(answer);
  });

  it('names the messages that a fact rests on, as a run with the change has them', () => {
    const [first] = cluster.whatIf(...steps).facts;
    const changed = cluster.fork();
    changed.run(steps[0] as string);
    changed.advance(5_000);
    const causes = changed.why(first?.messages[0] as number);
    expect(causes.map(({ actor }) => actor)).toContain('deployment-controller');
    expect(causes.at(-1)?.end).toBe('act');
  });

  it('leaves out what would happen anyway', () => {
    const busy = cluster.fork();
    busy.run('kubectl create deployment api --image=nginx:no-such-tag');
    expect(busy.whatIf('kubectl annotate deployment web a=b').sentence).not.toMatch(/api|Image/);
  });

  it.each([
    [[], /at least one step/],
    [['kubectl get pods', 7], /step 2 must be a command line or an act, not 7/],
    [[' '], /step 1 must be a command line/],
    [[{ act: 'explode' }], /step 1\.act: there is no act "explode"/],
    [[{ act: 'scale', replicas: 2 }], /step 1\.ref: not an object/],
  ])('refuses the steps %j', (bad, error) => {
    expect(() => cluster.whatIf(...(bad as string[]))).toThrow(error);
  });
});
