import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { answered } from '../../../headless/scene.ts';
import { watch } from '../../../testing/scenes/clusters.ts';
import { textOf } from '../../../testing/scenes/flaws.ts';
import '../../../words/index.ts';
import { loadView } from '../../views.ts';
import { PLAIN } from './text.ts';

it('on a phone, the button that runs an app gives up its words, and no component’s name is cut', async () => {
  const only = ['kubectl', 'etcd', 'controller-manager', 'scheduler', 'workers', 'kubelet'];
  const view = await loadView('idea/cluster');
  const watched = watch(createCluster({ seed: 1 }));
  const { boxes } = answered(view, watched, { only, hasControls: true }, { width: 390, height: 500 });
  expect(boxes.find(({ id }) => id === 'add')?.label).toBe(PLAIN.runApp);
  expect(textOf(boxes)).toContain('Scheduler');
  expect(textOf(boxes)).not.toContain('…');
});
