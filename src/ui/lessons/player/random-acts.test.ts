// @module-tag slow

/**
 * Plays lessons with acts that they do not ask for. SEED chooses the acts and a sample of the lessons, and LESSONS is
 * a pattern for their paths instead: `LESSONS=.` plays all.
 */

import { expect, it, vi } from 'vitest';
import { lessonAt, lessonPaths } from '../../../../scripts/texts/lesson-files.ts';
import type { LineListeners } from '../../../client/engine-connection.ts';
import { SEED, sampleInCi } from '../../../engine/testing/effort.ts';
import { isWorkedOn } from '../../../lessons/format/homework.ts';
import type { Deployment, Pod } from '../../../model/api/generated/types.ts';
import type { ToWorker } from '../../../model/channel/messages.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { hashOf } from '../../../model/text/hash.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { openEngine } from '../../../worker/open.ts';
import { sentencesOn } from './contradictions.ts';
import type { OffScript } from './off-script.ts';
import { restartStop } from './runner.ts';
import { Reader } from './test-reader.ts';

vi.stubGlobal('document', { addEventListener: () => {} });
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)) };
  },
}));

const reader = new Reader();

const ONE_IN = 13;
const paths = lessonPaths()
  .filter((path) => !path.includes('/released/'))
  .filter((path, i) => (process.env.LESSONS ? new RegExp(process.env.LESSONS).test(path) : (i + SEED) % ONE_IN === 0))
  .filter((path) => lessonAt(path).stops.some(isWorkedOn));

const NUMBERS = ['two', 'three', 'four', 'five', 'six'];
const isOfLesson = ({ metadata }: Pod | Deployment): boolean =>
  metadata.namespace === 'default' && !metadata.deletionTimestamp && !metadata.name?.startsWith('my-own');

/** What an English text says that is true in the page's mirror. It shares no code with the comparison. */
function trueClaimsIn(text: string): string[] {
  const apps = reader.list<Deployment>('Deployment').filter(isOfLesson);
  const pods = reader.list<Pod>('Pod').filter(isOfLesson);
  const isAutoscaled = reader.list('HorizontalPodAutoscaler').length > 0;
  const counts = isAutoscaled ? [] : apps.map(({ spec }) => NUMBERS[(spec?.replicas ?? 1) - 2]);
  const names = [...apps, ...pods.filter(({ metadata }) => !metadata.generateName), ...reader.list('Service')];
  const images = apps.map(({ spec }) => spec?.template.spec?.containers[0]?.image?.split(':')[1]);
  const isServed = mainUsers(reader.session.mirror.users)
    ?.seconds.slice(-10)
    .some(({ answered }) => answered > 0);
  const claims = (pattern: RegExp, holds: (word: string) => boolean | undefined): string[] =>
    [...text.toLowerCase().matchAll(pattern)].flatMap(([all, word = '']) => (holds(word) ? all : []));
  return [
    ...claims(/\b(two|three|four|five|six) (?:\w+ )?(?:pods|replicas)/g, (word) => counts.includes(word)),
    ...claims(/`([\w-]+)`/g, (word) => names.some(({ metadata }) => metadata.name === word)),
    ...claims(/\b(\d\.\d+)\b/g, (word) => images.includes(word)),
    ...claims(/(is|stays|stayed) open|serves? your customers|are served/g, () => isServed),
  ];
}

function textOf(passage: 'opening' | 'ending'): string {
  const { intro, say, question } = reader.stop;
  return (passage === 'opening' ? [intro] : [say, question?.evidence?.text]).join(' ');
}

function randomAct(key: string): Step {
  const pick = <One>(all: readonly One[], what: string): One | undefined => all[hashOf(`${what} ${key}`) % all.length];
  const nameOf = (kind: string): string | undefined =>
    pick(
      reader
        .list<Pod>(kind)
        .filter(isOfLesson)
        .filter(({ metadata }) => metadata.name !== 'kubernetes'),
      kind,
    )?.metadata.name;
  const [app, pod, service] = ['Deployment', 'Pod', 'Service'].map(nameOf);
  const node = pick(
    reader.list('Node').filter(({ metadata }) => metadata.name?.includes('worker')),
    'node',
  )?.metadata.name;
  const acts = [
    app && `kubectl scale deployment ${app} --replicas=7`,
    app && `kubectl scale deployment ${app} --replicas=${pick([0, 1], 'count')}`,
    app && `kubectl delete deployment ${app} --wait=false`,
    app && `kubectl set image deployment/${app} '*=nginx:nope'`,
    pod && `kubectl delete pod ${pod} --wait=false`,
    service && `kubectl delete service ${service} --wait=false`,
    node && `kubectl cordon ${node}`,
    node && { break: { kind: 'node-power-off', target: node } },
    'kubectl create deployment my-own --image=nginx --replicas=2',
  ];
  return pick(acts.filter(Boolean), 'act') as Step;
}

it.each(sampleInCi(paths, 1))('%s says nothing false, and always has a way on', { timeout: 600_000 }, async (path) => {
  const lesson = lessonAt(path);
  const faults: string[] = [];
  let done: Step[] = [];
  const fault = (what: string): void =>
    void faults.push(`stop ${reader.state.index + 1}: ${what} ${JSON.stringify(done)}`);
  const isStuck = (): boolean => reader.state.problems.length > 0 || reader.state.phase !== 'reached';
  const expectCalm = ({ opening, ending }: OffScript): void => {
    if (opening.length + ending.length > 0) fault(`needless notice: ${sentencesOn([...opening, ...ending])}`);
  };

  // A reader who takes some time, looks around and makes something harmless sees every sentence.
  const claims: Record<'opening' | 'ending', string[]>[] = [];
  for (const [i, stop] of lesson.stops.entries()) {
    expectCalm(await (i === 0 ? reader.open(lesson, 0, SEED) : reader.goOn()));
    const opening = trueClaimsIn(textOf('opening'));
    if (isWorkedOn(stop)) await reader.type('kubectl get namespaces; kubectl create configmap my-own', 10);
    expectCalm(await reader.finish());
    expect(isStuck(), `stop ${i + 1}: ${reader.state.problems}`).toBe(false);
    claims.push({ opening, ending: trueClaimsIn(textOf('ending')) });
    if (isWorkedOn(stop)) expectCalm(await reader.type('kubectl get namespaces', 15));
  }

  const expectTruth = (passage: 'opening' | 'ending', offScript: OffScript): void => {
    const text = textOf(passage);
    for (const claim of offScript[passage].length > 0 ? [] : (claims[reader.state.index]?.[passage] ?? []))
      if (text.toLowerCase().includes(claim) && !trueClaimsIn(text).includes(claim))
        fault(`"${claim}" is false in "${text}"`);
  };
  const afresh = (index: number): Promise<OffScript> => {
    done = [];
    return reader.open(lesson, index, SEED);
  };
  for (const [i, stop] of lesson.stops.entries()) {
    const key = `${SEED} ${path} ${i}`;
    const act = async (): Promise<void> => {
      done.push(randomAct(key));
      await reader.perform(done.slice(-1));
      await reader.wait(12);
    };
    const entered = await (i === 0 ? afresh(0) : reader.goOn());
    expectTruth('opening', reader.state.problems.length > 0 ? await afresh(i) : entered);
    const actsFirst = hashOf(key) % 3 === 0;
    if (isWorkedOn(stop) && actsFirst) await act();
    await reader.finish();
    if (isWorkedOn(stop) && !actsFirst && !isStuck()) await act();
    const ended = await reader.look();
    if (!isStuck()) expectTruth('ending', ended);
    // Half of the readers who are offered the way back go on without it.
    if (!isStuck() && (ended.ending.length === 0 || hashOf(`back ${key}`) % 2 === 0)) continue;
    await (isStuck() || ended.isInherited || !stop.tasks ? afresh(i) : restartStop(reader.session));
    expectCalm(await reader.finish());
    if (isStuck()) fault(`dead end: ${reader.state.problems}`);
  }
  expect(faults).toEqual([]);
});
