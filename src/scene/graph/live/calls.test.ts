import { expect, it } from 'vitest';
import { callingApps, objectsAlone } from '../../../testing/scenes/calling-apps.ts';
import { flawsOf, textOf } from '../../../testing/scenes/flaws.ts';
import type { Scene } from '../../kit/scene.ts';
import { appsView } from './index.ts';

const STAGE = { width: 1440, height: 728 };
const callsIn = ({ wires }: Scene): string[] =>
  wires.flatMap(({ id, tooltip = '' }) => (id.startsWith('call/') ? tooltip.split('\n') : []));

it('a collector of 29 workloads gets one arrow, and what it scrapes does not make a circle', () => {
  const calls = Array.from({ length: 30 }, (_, i) =>
    i === 29 ? [0] : [29, ...(i < 9 ? [3 * i + 1, 3 * i + 2, 3 * i + 3] : [])],
  );
  const objects = JSON.parse(
    JSON.stringify(
      callingApps(calls, { imageOf: (i) => (i === 29 ? 'otel/opentelemetry-collector' : 'nginx') }),
    ).replaceAll('app-29', 'collector'),
  );
  const scene = appsView(objectsAlone(objects), {}, STAGE);
  expect(flawsOf(scene)).toEqual([]);
  expect(scene.wires.filter(({ to }) => to === 'Deployment/team-0/collector')).toHaveLength(1);
  expect(textOf(scene.boxes)).toMatch(/29 callers all of the app’s own programs.*\d targets? app-0/);

  expect(callsIn(scene)).toHaveLength(27);
  expect(scene.width).toBe(STAGE.width);
});

it('five workloads are drawn larger than twenty-five', () => {
  const heightAmong = (count: number): number | undefined =>
    appsView(objectsAlone(callingApps(Array.from({ length: count }, () => []))), {}, STAGE).boxes.find(
      ({ id }) => id === 'Deployment/team-0/app-1',
    )?.height;
  expect(heightAmong(5)).toBeGreaterThan(1.25 * (heightAmong(25) ?? Infinity));
});

it('a custom resource that nothing acts on says so, until it has a status', () => {
  const certificate = {
    apiVersion: 'cert-manager.io/v1',
    kind: 'Certificate',
    metadata: { name: 'tls', namespace: 'team-0' },
  };
  const said = (object: typeof certificate & { status?: object }): string =>
    textOf(appsView(objectsAlone([...callingApps([[], [], []]), object]), {}, STAGE).boxes);
  expect(said(certificate)).toContain('tls Certificate nothing acts on it here');
  expect(said({ ...certificate, status: { ready: true } })).not.toContain('nothing acts');
});
