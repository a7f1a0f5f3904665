import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { indexOfStop } from './stop-names.ts';

it.each([
  ['chapters/kubectl', 2, 1],
  ['chapters/kubectl', 'Desired state, not a command', 1],
  ['chapters/kubectl', 'No such stop', -1],
  ['chapters/kubectl', 'You, and one door', 0],
  ['chapters/kubectl', 'A wish, not an order', 1],
  ['chapters/kubectl', 'Wish for anything', 3],
  ['chapters/kubectl', 'Taking a wish back', 4],
  ['chapters/api-server', 'Three checks at the door', 1],
  ['chapters/cni', 'Walls are a wish too', 4],
  ['paths/apply', 'The wish is kept', 0],
  ['paths/apply', 'Pods on paper', 1],
  ['chapters/api-server', 'Whoever was away catches up', 5],
  ['paths/request', 'In by any door', 0],
  ['challenges/wrong-door', 'Knocking at the wrong door', 0],
  ['scenarios/scale', 'From three copies to six', 0],
])('in %s, the stop %j of an address is found at %i, also by a name that it had in a release', (file, name, index) => {
  expect(indexOfStop(lessonAt(`src/lessons/course/${file}.yaml`), name)).toBe(index);
});
