import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { sceneOf, watchCluster } from '../../headless/scene.ts';
import { pictureFlaws } from '../../testing/pictures/flaws.ts';
import { flawsOf } from '../../testing/scenes/flaws.ts';

const SIZES = [
  { width: 1280, height: 620 },
  { width: 800, height: 600 },
  { width: 390, height: 700 },
];

function afterWriteOf(program: string, profile: 'kind' | 'ha' = 'kind') {
  const watched = watchCluster(createCluster({ seed: 1, profile }));
  const body = { metadata: { name: 'own' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  watched.cluster.calls.open({ method: 'POST', path: '/api/v1/namespaces/default/pods', body, program });
  watched.cluster.advance(10_000);
  return watched;
}

it.each(['machines', 'apps', 'control-plane', 'idea/cluster'])('%s names a program that has written', async (view) => {
  for (const size of SIZES) {
    const scene = await sceneOf(afterWriteOf('sample-controller'), { view, size });
    expect((view.startsWith('idea/') ? pictureFlaws : flawsOf)(scene), `${size.width}`).toEqual([]);
    if (size.width > 1000) expect(scene.boxes.some(({ label }) => label?.startsWith('sample-controller'))).toBe(true);
  }
});

it("a program's write is traced to that program, and not to kubectl", () => {
  const { cluster } = afterWriteOf('sample-controller', 'ha');
  const causes = JSON.stringify(cluster.why({ kind: 'Pod', namespace: 'default', name: 'own' }));
  expect(causes).toContain('program:sample-controller@laptop');
  expect(causes).not.toContain('kubectl@laptop');
});
