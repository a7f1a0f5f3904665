import { expect, it } from 'vitest';
import { createCluster } from '../index.ts';
import { reuseBoots } from './kept-boots.ts';

it('a copy of a booted cluster goes on like one that has booted itself, whatever an earlier copy has done', () => {
  const played = (isCopy: boolean): unknown => {
    reuseBoots(isCopy);
    const cluster = createCluster({ seed: 1 });
    cluster.run('kubectl create deployment web --image=nginx:1.27');
    cluster.advance(10_000);
    return [cluster.digest(), [...cluster.kernel.log.from(0)].map(({ id, cause }) => `${cause} ${id}`).join()];
  };
  const booted = played(false);
  expect([played(true), played(true)]).toEqual([booted, booted]);
});
