import { describe, expect, it } from 'vitest';
import { createCluster } from '../engine/cluster.ts';
import { loadAllParts } from '../engine/parts.ts';
import type { Task } from '../lessons/format/lesson.ts';
import { targetsOf } from '../lessons/play/targets.ts';
import { Performer, stepHostOf } from '../runs/steps/performer.ts';
import { withTarget } from '../scene/map/target.ts';
import { loadView } from '../scene/views.ts';
import { answered, watchCluster } from './scene.ts';

loadAllParts();
const start = createCluster({ workers: 2 });
const run = (cluster: typeof start, lines: string[]) =>
  new Performer(stepHostOf(cluster), {}).inTurn([...lines, 'sleep 10'], 'test', true);
run(start, ['kubectl create deployment blog --image=nginx']);

const EXPOSE = 'kubectl expose deployment blog --port=80';
const scale = (count: number) => `kubectl scale deployment blog --replicas=${count}`;
const TASK: Task = {
  text: 'Run three pods behind a Service named blog.',
  told: ['blog'],
  until: [{ pods: 'app=blog', count: 3 }, { objects: 'Service/blog' }],
  solution: [scale(3), 'kubectl create configmap unmentioned', EXPOSE],
};

async function sceneAfter(address: string, lines: string[], task = TASK) {
  const [target] = targetsOf(start.fork(), { stop: { name: 'Grow', tasks: [task] }, files: {}, names: {} });
  if (target === undefined) throw new Error('The solution has failed.');
  const watched = watchCluster(start.fork());
  run(watched.cluster, lines);
  watched.cluster.publish();
  const focus = { only: ['workers', 'users', 'objects'] };
  const scene = answered(withTarget(await loadView(address), target), watched, focus, { width: 800, height: 700 });
  const outlines = scene.boxes.filter(({ id }) => id.startsWith('target/'));
  const pods = outlines.filter(({ id }) => /^target\/pod/i.test(id));
  return {
    scene,
    state: watched.state,
    objects: outlines.filter((one) => !pods.includes(one)),
    pods: pods.reduce((sum, { label = '' }) => sum + Number(/\d+/.exec(label)?.[0] ?? 1), 0),
  };
}

describe.each(['idea/cluster', 'map'])('the target on %s', (address) => {
  it('outlines what the task names and the cluster lacks, until the work takes its place', async () => {
    const before = await sceneAfter(address, []);
    expect(before).toMatchObject({ pods: 2, objects: [{ label: 'Target: Service blog' }] });
    expect(JSON.stringify([before.scene.table, before.scene.boxes.map(({ label }) => label)])).not.toMatch(/_\d/);
    const halfway = await sceneAfter(address, [scale(2), EXPOSE]);
    expect(halfway).toMatchObject({ pods: 1, objects: [] });
    expect(halfway.scene.boxes.find(({ id }) => id === 'Service/default/blog')?.y).toBe(before.objects[0]?.y);
    expect(await sceneAfter(address, [scale(5), EXPOSE])).toMatchObject({ pods: 0, objects: [] });
  });

  it('gives each missing pod an outline of its own, and no status', async () => {
    const task = { text: 'Run five pods.', until: [{ pods: 'app=blog', count: 5 }], solution: [scale(5)] };
    const { scene } = await sceneAfter(address, [], task);
    expect(scene.boxes.filter(({ id }) => id.startsWith('target/Pod/'))).toHaveLength(4);
    expect(JSON.stringify(scene.boxes)).not.toContain('Succeeded');
  });

  it('counts no outline among the pods that a screen reader hears of', async () => {
    const { scene, state } = await sceneAfter(address, []);
    const real = (await loadView(address))(state, { only: ['workers', 'users', 'objects'] }, scene);
    const labelsIn = ({ boxes }: typeof scene) =>
      boxes.flatMap(({ id, label }) => (/^(node|Deployment)\//.test(id) && label) || []);
    expect(labelsIn(scene)).not.toEqual([]);
    expect(labelsIn(scene)).toEqual(labelsIn(real));
  });

  it('keeps the secret of a puzzle', async () => {
    expect(await sceneAfter(address, [], { ...TASK, target: false })).toMatchObject({ pods: 0, objects: [] });
  });
});
