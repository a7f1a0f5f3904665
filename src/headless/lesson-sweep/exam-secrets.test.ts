// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import type { Stop } from '../../lessons/format/lesson.ts';
import { stagingOf } from '../../lessons/format/stop-picture.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { loadAllViews, sceneAmong, watchCluster } from '../scene.ts';

const views = await loadAllViews();

const BROKEN = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}},
    spec: {containers: [{name: web, image: nginx, envFrom: [{secretRef: {name: licence}}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: wbe}, ports: [{port: 80}]}}`;

it.each(['apps', 'machines'])('in an exam, the view %s does not say what is wrong', (view) => {
  const watched = watchCluster(createCluster({ seed: 1, workers: 2 }));
  watched.cluster.apply(BROKEN);
  watched.cluster.advance(30_000);
  watched.cluster.publish();
  const wordsAt = (stop: object): string => {
    const focus = { staging: stagingOf(stop as Stop) };
    return textOf(sceneAmong(views, watched, { view, size: { width: 1200, height: 740 }, focus }).boxes);
  };
  for (const cause of [/licence/, /but the pods have/]) {
    expect(wordsAt({})).toMatch(cause);
    expect(wordsAt({ exam: { tasks: [] } })).not.toMatch(cause);
  }
});
