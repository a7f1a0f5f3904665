import { expect, it } from 'vitest';
import type { Survey } from '../../../model/drill-survey.ts';
import { sharesOf } from './Shares.tsx';

const amount = (cpus: number, gibs: number) => ({ cpuMillis: cpus * 1000, memoryBytes: gibs * 2 ** 30 });
const FIT = {
  nodes: 3,
  requested: amount(6, 2),
  operated: amount(1, 0.5),
  available: amount(11.7, 23.56),
  small: { left: amount(-1.3, 9) },
  onSmallNodes: 'no',
};

it.each([
  ['warn', 'Too large for small nodes', {}, 'cpuMillis,7,5.7 memoryBytes,2.5,11.5'],
  ['good', 'It fits on these nodes', {}, 'cpuMillisHere,7,11.7 memoryBytesHere,2.5,23.6'],
  ['warn', undefined, {}, 'cpuMillisLeft,7,7.8 memoryBytesLeft,2.5,15.7'],
  ['bad', undefined, { requested: amount(12, 0), operated: amount(0, 0) }, 'cpuMillisHere,12,11.7'],
  ['unknown', 'Its usage decides', { requested: amount(0, 0), operated: amount(0, 0) }, 'requests,0,2'],
] as const)('measures the requests against the nodes that a %s answer is about', (tone, gist, changed, bars) => {
  const survey = { fit: { ...FIT, ...changed }, workloads: ['web', 'db'] } as unknown as Survey;
  expect(sharesOf({ tone, gist, survey }).join(' ')).toBe(bars);
});
