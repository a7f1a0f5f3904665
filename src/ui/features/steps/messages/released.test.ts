/** Other programs read an exported trace, so it may only gain fields. */
import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/index.ts';
import { fieldsLost, sample } from '../../../../server/test-released.ts';
import { toMermaid } from './mermaid.ts';
import { toOtlp } from './otlp.ts';

const cluster = createCluster({ seed: 7 });
cluster.apply(sample('17140cd0/app/app.yaml'));
cluster.advance(10_000);
const trace = cluster.trace({ kind: 'Deployment', namespace: 'default', name: 'store' })!;

it('the export for OpenTelemetry has every field and attribute of 17140cd0', () => {
  const released = sample('17140cd0/trace.otlp.json.gz');
  const today = JSON.stringify(toOtlp(trace));
  expect(fieldsLost(released, JSON.parse(today))).toEqual([]);
  const attributes = [...new Set(released.match(/"key":"[^"]*"/g))];
  expect(attributes.filter((attribute) => !today.includes(attribute))).toEqual([]);
});

it('the export for Mermaid begins with the same participants', () => {
  const beginningOf = (mermaid: string): string[] => mermaid.match(/^sequenceDiagram|participant .*/gm)!.slice(0, 5);
  expect(beginningOf(toMermaid(trace, false))).toEqual(beginningOf(sample('17140cd0/trace.mmd')));
});
