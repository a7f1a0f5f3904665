import { beforeAll, describe, expect, it } from 'vitest';
import type { PictureQuery } from '../../model/pictures/queries.ts';
import { createCluster, perform, type SimulatedCluster } from '../index.ts';
import { isLight } from './light-body.ts';
import { recentWrites } from './pictures/writes.ts';
import { requestPath } from './request-path.ts';

const web = (image: string): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "${image}"}]}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
`;

describe('a log whose old messages were shrunk because memory is short', () => {
  let cluster: SimulatedCluster;
  let node: string;
  let cordonedAt: number;
  const ask = (query: PictureQuery): unknown => cluster.forPicture(query);

  beforeAll(() => {
    cluster = createCluster({ seed: 1, workers: 2 });
    for (const image of ['orrery/shop:1.0', 'orrery/shop:1.1']) {
      cluster.apply(web(image));
      cluster.advance(30_000);
    }
    cluster.kernel.log.packEarly(0, []);
    node = cluster.list('Node').at(-1)!.metadata.name;
    cordonedAt = cluster.now;
    perform(cluster, { act: 'cordon', node, unschedulable: true });
    const { name } = cluster.list('Pod', 'default')[0]!.metadata;
    perform(cluster, { act: 'delete', ref: { kind: 'Pod', namespace: 'default', name } });
    cluster.advance(10_000);
  });

  it('gives only whole objects as recent writes', () => {
    const writes = recentWrites(cluster.kernel, '/registry/');
    expect(writes.length).toBeGreaterThan(0);
    expect(writes.filter(({ object }) => object.metadata.uid === undefined)).toHaveLength(0);
  });

  it('still tells a drain when its node was cordoned', () => {
    const other = cluster.list('Node')[0]!.metadata.name;
    expect(ask({ name: 'drainProgress', about: { node: other } })).toEqual({ refusedAt: {} });
    expect(ask({ name: 'drainProgress', about: { node } })).toMatchObject({
      cordonedAt: expect.toSatisfy((at: number) => at >= cordonedAt),
    });
  });

  it('still tells a shutdown when the rules stopped leading to its pod', () => {
    const about = { namespace: 'default', prefix: 'web', labels: {}, service: 'web' };
    const last = (ask({ name: 'shutdowns', about }) as unknown[]).at(-1);
    expect(last).toMatchObject({ endpoint: { reroutedAt: expect.any(Number) } });
  });

  it.each<PictureQuery>([
    { name: 'podLives', about: { namespace: 'default', prefix: 'web' } },
    { name: 'rollout', about: { namespace: 'default', name: 'web' } },
    { name: 'deletions', about: { key: 'Deployment/default/web' } },
  ])('answers the query $name', (query) => {
    expect(ask(query)).toBeTruthy();
  });

  it('explains every kind of shrunk message', () => {
    const light = [...cluster.kernel.log.from(0)].filter(({ body }) => isLight(body));
    expect(light.length).toBeGreaterThan(1_000);
    for (const { id } of light) expect(cluster.message(id)).toBeDefined();
    for (const id of new Map(light.map(({ body, id }) => [body.type, id])).values()) {
      expect(cluster.why(id)).not.toEqual([]);
      expect(() => [cluster.effects(id), cluster.trace(id), requestPath(cluster.kernel, [id])]).not.toThrow();
    }
  });
});
