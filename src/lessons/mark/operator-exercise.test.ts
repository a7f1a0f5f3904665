import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import template from '../../model/operator.yaml?raw';
import type { Condition } from '../../model/steps/conditions.ts';
import { succeeded } from '../../runs/steps/probes.ts';
import text from '../course/advanced/break-an-operator.yaml?raw';
import type { Lesson } from '../format/lesson.ts';

const check = (load(text) as Lesson).stops.at(-1)?.tasks?.at(-1)?.until as Condition;

it("the last exercise of the operator lessons is passed by a decision in the reader's own kind, and only by that", () => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const operator = template.replace(
    / *replicas: \{ type.*\n/,
    (line) => line + line.replace(/r.*/, 'paused: { type: boolean }'),
  );
  cluster.apply(operator);
  cluster.advance(15_000);
  cluster.apply('{ apiVersion: example.com/v1, kind: Website, metadata: { name: blog }, spec: { paused: true } }');
  const passes = (children: string): number => {
    cluster.apply(operator.replace('[deployment, service]', children));
    cluster.advance(3_000);
    return succeeded(cluster, check.succeeds ?? '', check);
  };
  expect(passes('[deployment, service]')).toBe(0);
  expect(passes('[deployment]')).toBe(0);
  expect(passes('parent.spec.paused ? [deployment, service] : [deployment]')).toBe(0);
  expect(passes('parent.spec.paused ? [deployment] : [deployment, service]')).toBe(1);
});
