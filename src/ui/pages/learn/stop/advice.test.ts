import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/cluster.ts';
import { loadAllParts } from '../../../../engine/parts.ts';
import type { Task } from '../../../../lessons/format/lesson.ts';
import { Performer, stepHostOf } from '../../../../runs/steps/performer.ts';
import { commandsSince } from '../../../../runs/steps/typed-commands.ts';
import { TEXT } from '../../../features/coach/text.ts';
import { adviceOn, answerToLoss } from './advice.ts';

const TASK: Task = {
  text: 'Change the port.',
  until: [],
  hints: [{ when: { objects: 'Service/shop' }, text: 'The port is wrong.' }],
  solution: ['kubectl apply -f shop.yaml'],
};
const MARK = { isDone: false, hint: 0 };

loadAllParts();
const host = stepHostOf(createCluster({ workers: 0 }));
const { habits, slips } = TEXT;
const HELPER = 'helper-5895966cc8-tcpzc';
const PODS = [`Pod/default/${HELPER}`, 'Pod/default/helper-5895966cc8-v98n9'];

it.each([
  ['kubectl ps', habits.ps],
  ['kubectl images', habits.images],
  ['kubectl rm shop', habits.rm],
  ['kubectl stop shop', habits.stop],
  ['kubectl inspect shop', habits.inspect],
  ['docker container ls', habits.ps],
  ['docker exec -it shop sh', habits.exec],
  ['docker-compose up', habits.up],
  ['docker run --rm hello-world', habits.run],
  ['kubectl run -d shop --image=nginx', slips.detach],
  ['kubectl run shop -p 80:80 --image=nginx', slips.publish],
  ['kubectl run shop -e A=b --image=nginx', slips.variable],
  ['kubectl run shop nginx', slips.run],
  ['kubectl run shop --image=nginx --env=“GREETING=你好”', TEXT.lookalike('“', '"')],
  ['kubectl\u3000get pods', TEXT.wideSpace],
  ['kubectl run shop —image=nginx', TEXT.lookalike('—', '--')],
  ['kubectl get pods -a', slips.all],
  ['kubectl get containers', slips.containers],
  ['kubectl logs shop', slips.podName],
  ['kubectl delete pods app=shop', slips.label],
  ['kubectl apply shop.yaml', slips.file],
  ['kubectl scale shop=3', slips.scale],
  ['curl localhost:8080', slips.localhost],
  ['curl shop', slips.outside],
  ['curl shop.test/api', slips.site],
  ['get pods', slips.kubectl],
  ['kubectl delte pods', TEXT.meant('delete')],
  ['kubectl get logs shop', TEXT.ownCommand('logs')],
  ['kubectl rollback shop', TEXT.meant('rollout undo deployment NAME')],
  ['kubectl rollout rollback shop', TEXT.meant('rollout undo deployment NAME')],
  ['kubectl frobnicate', slips.verb],
  ['kubectl get pods --wide', slips.flag],
  ['kubectl container ls', habits.ps],
  ['kubectl run shop --image=nginx -eA=b', slips.variable],
  ['kubectl run -e A=b -d shop nginx', slips.variable],
  ['kubectl run shop --image=nginx -p8080:80', slips.publish],
  ['kubectl run shop --image=nginx --port 8080:80', slips.port],
  ['kubectl run shop --image=nginx -v /a:/b', slips.mount],
  ['kubectl run shop --image=nginx -m 100m', slips.setting],
  ['kubectl run shop --image=nginx --network host', slips.network],
  ['kubectl run shop --image=nginx --entrypoint sh', slips.entrypoint],
  ['kubectl run shop --image=nginx --rm', slips.remove],
  ['kubectl run shop --image=nginx --restart=always', slips.restart],
  ['kubectl run --name shop --image=nginx', slips.run],
  ['kubectl create deployment shop nginx', slips.create],
  ['kubectl create deployment shop --image=nginx -e A=b', slips.laterVariable],
  ['kubectl create deployment shop --image=nginx -p 80:80', slips.publish],
  ['kubectl exec shop ls -l', TEXT.mistakes.dashes],
  ['kubectl exec -it shop ls -d /', TEXT.mistakes.dashes],
  ['kubectl exec -u root shop -- id', slips.execFlag],
  ['kubectl exec pod shop -- ls', slips.execPod],
  ['kubectl delete pod shop -f', slips.force],
  ['kubectl logs -n 5 shop', slips.tail],
  ['kubectl delete pod helper...tcpzc', TEXT.fullName(HELPER, 1)],
  ['kubectl logs helper…tcpzc', TEXT.fullName(HELPER, 1)],
  ['kubectl describe pod/helper-…-tcpzc', TEXT.fullName(HELPER, 1)],
  ['kubectl exec …tcpzc -- ls -n x', TEXT.fullName(HELPER, 1)],
  ['kubectl logs helper-tcpzc', TEXT.fullName(HELPER, 1)],
  ['kubectl logs helper', TEXT.fullName(HELPER, 2)],
  ['kubectl delete helper…tcpzc', TEXT.typeAndName(HELPER)],
  ['kubectl logs helper…zzzzz', slips.podName],
  ['kubectl logs helper…tcpzc -n kube-system', slips.podName],
  [`kubectl delete ${HELPER}`, TEXT.needsType(`kubectl delete pod ${HELPER}`)],
  [
    "echo 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}' | kubectl create -f -",
    TEXT.required('Pod', 'spec.containers'),
  ],
  ['kubectl label pod blog app:shop', slips.equals],
  ['kubectl get pods -l app: shop', slips.equals],
  ['kubectl label service kubernetes provider=me', slips.overwrite],
  ['kubectl set image deployment/shop nginx', slips.image],
  ['kubectl set image deployment/coredns web=nginx -n kube-system', slips.container],
  ['kubectl rollout undo', slips.rollout],
  ['kubectl expose deployment shop -p 80:80', slips.expose],
  ['kubectl logs deployment shop', slips.slash],
  ['kubectl create secret a --from-literal=a=b', slips.generic],
  ['kubectl create configmap a A=b', slips.literal],
  ['kubectl create pod a --image=nginx', slips.run],
  ['kubectl run a --image=nginx --replicas=3', slips.replicas],
  ['kubectl scale deployment shop --replica=3', slips.scale],
  ['kubectl delete shop.yaml', slips.fileFlag],
  ['kubectl logs NAME', slips.placeholder],
  ['kubectl logs', slips.nameless],
  ['kubectl scale shop --replicas=3', TEXT.needsType('kubectl scale deployment shop --replicas=3')],
  ['kubectl describe helper', TEXT.needsType('kubectl describe deployment helper')],
  ['kubectl delete claim orders', TEXT.otherType('pvc', 'kubectl delete pvc orders')],
  ['kubectl get deploymnets', TEXT.otherType('deployments', 'kubectl get deployments')],
  ['kubectl delete pods', slips.nameless],
  ['kubectl get pods', 'The port is wrong.'],
])('answers what the terminal really prints for `%s`', (line, text) => {
  new Performer(host, {}).inTurn([line], 'test');
  const output = commandsSince(host.cluster, {}, true)
    .map(({ output }) => output)
    .join('\n');
  expect(adviceOn(TASK, MARK, { line, output }, { 'shop.yaml': {} }, false, PODS).text).toBe(text);
});

it('lets the next command outdate a tip about Docker, but not a hint about the cluster', () => {
  const output = 'CONTAINER ID   IMAGE   COMMAND   CREATED   STATUS   PORTS   NAMES';
  expect(adviceOn(TASK, MARK, { line: 'docker ps', output }, {}).isReply).toBe(true);
  expect(adviceOn(TASK, MARK, { line: 'ls', output: '' }, {}).isReply).toBeUndefined();
});

it('puts a file that is not applied before a hint about the cluster, if the task needs that file', () => {
  const textFor = (name: string) => adviceOn(TASK, MARK, {}, { [name]: { isUnapplied: true } }).text;
  expect(textFor('shop.yaml')).toBe(TEXT.unapplied('shop.yaml'));
  expect(textFor('other.yaml')).toBe('The port is wrong.');
});

it('answers the later of an edit and a failed command', () => {
  const latest = { line: 'kubectl ps', output: 'error: unknown command "ps" for "kubectl"' };
  const textAfter = (editedAfter: string) =>
    adviceOn(TASK, MARK, latest, { 'shop.yaml': { isUnapplied: true, editedAfter } }).text;
  expect(textAfter('ls')).toBe(habits.ps);
  expect(textAfter('kubectl ps')).toBe(TEXT.unapplied('shop.yaml'));
});

it('confirms the right command while the cluster is still at work', () => {
  const line = 'kubectl scale deployment shop --replicas=3';
  const textFor = (output: string) => adviceOn(TASK, undefined, { line, output }, {}, true).text;
  expect(textFor('deployment.apps/shop scaled')).toBe(TEXT.underWay);
  expect(textFor('error: no objects passed to scale')).toBeUndefined();
});

it('names the command that frees a name', () => {
  const output = 'Error from server (AlreadyExists): pods "shop" already exists';
  const { text } = adviceOn(TASK, MARK, { line: 'kubectl run shop --image=nginx', output }, {});
  expect(text).toContain('`kubectl delete pod shop`');
});

it('puts no good news above the error of a request that came too early', () => {
  const when = { reaches: 'http://shop', from: 'client' };
  const task = { ...TASK, until: [when], hints: [{ when, text: 'It works.' }] };
  const latest = { line: 'kubectl exec client -- curl shop', output: 'curl: (7) Failed to connect to shop port 80' };
  expect(adviceOn(task, MARK, latest, {})).toEqual({ text: expect.stringContaining('Send another') });
});

it('does not repeat what the editor says at the faulty line', () => {
  const latest = { line: 'kubectl apply -f shop.yaml', output: 'error: no kind' };
  expect(adviceOn(TASK, MARK, latest, { 'shop.yaml': { mistake: 'Indent it.' } }).text).toBe(TEXT.marked('shop.yaml'));
});

it('answers a loss with the hint that names the lost object, and with no other', () => {
  expect(answerToLoss({ kind: 'Service', name: 'shop', isGone: true }, TASK, MARK)).toBe('The port is wrong.');
  expect(answerToLoss({ kind: 'Pod', name: 'shop', isGone: true }, TASK, MARK)).toBeUndefined();
});

it('says why a description has no events, if the task needs them', () => {
  const about = (solution: string, output: string) =>
    adviceOn(
      { text: '', until: [], solution: [solution] },
      undefined,
      { line: 'kubectl describe pod shop', output },
      {},
    ).text;
  expect(about('kubectl describe pods --show-events', 'Tolerations: <none>')).toBe(TEXT.noEvents);
  expect(about('kubectl describe pods --show-events', 'Tolerations: <none>\nEvents: <none>')).toBeUndefined();
  expect(about('kubectl describe pods', 'Tolerations: <none>')).toBeUndefined();
});
