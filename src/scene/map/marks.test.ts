/** In free play, a mark keeps its place and its meaning while the reader looks at something else. */

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/index.ts';
import { answered } from '../../headless/scene.ts';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import { overlaps } from '../kit/geometry.ts';
import '../../words/index.ts';
import { falseClaims } from '../../testing/map/claims.ts';
import { type Watched, watch } from '../../testing/scenes/clusters.ts';
import { textOf } from '../../testing/scenes/flaws.ts';
import { appManifest } from '../../testing/scenes/random-apps.ts';
import { FREE_PLAY } from '../../ui/session/free-play.ts';
import type { Focus } from '../kit/focus.ts';
import type { Box, Scene } from '../kit/scene.ts';
import { mapAt } from './index.ts';
import { TEXT } from './text.ts';

function running(): Watched {
  const watched = watch(createCluster({ seed: 1 }));
  watched.cluster.apply(appManifest([{ name: 'web', service: 'NodePort' }, { name: 'api' }]));
  watched.cluster.advance(30_000);
  return watched;
}

function look(watched: Watched, selected?: string): Scene {
  const selection: Focus['selection'] = selected === undefined ? undefined : { type: 'object', key: selected };
  const focus = { hasControls: true, staging: FREE_PLAY, selection };
  const scene = answered(mapAt('machines'), watched, focus, { width: 1440, height: 750 });
  expect(falseClaims(scene, watched)).toEqual([]);
  return scene;
}

const named = ({ boxes }: Scene, prefix: string): Box[] => boxes.filter(({ id }) => id.startsWith(prefix));

it('spells out the rule of the selected Service, in the row of its pods', () => {
  const watched = running();
  for (const name of ['web', 'api']) {
    const scene = look(watched, `Service/default/${name}`);
    const [card, ...others] = named(scene, 'rule-card');
    expect(others).toEqual([]);
    expect(card?.action).toMatchObject({ service: `default/${name}` });
    expect(overlaps(card!, named(scene, `ground/Deployment/default/${name}`)[0]!)).toBe(true);
  }
});

it('the pods of a stuck rollout keep their addresses while another Service is selected', () => {
  const watched = running();
  watched.cluster.run('kubectl set image deployment/web main=nginx:no-such-tag');
  watched.cluster.advance(20_000);
  const captions = (key: string): string => textOf(named(look(watched, key), 'word/Pod/default/web'));
  expect(captions('Service/default/web')).toMatch(/10\.244\./);
  expect(captions('Service/default/api')).toBe(captions('Service/default/web'));
});

it('an Ingress keeps its record while the users pass through it', () => {
  const watched = running();
  const { cluster } = watched;
  cluster.apply(ingressNginx('kind', {}));
  cluster.advance(60_000);
  cluster.run('kubectl create ingress web --class=nginx --rule=/*=web:80');
  cluster.advance(10_000);
  const places = (): number[] => named(look(watched), 'entrance/Ingress/').map(({ x }) => x);
  const [before] = places();
  cluster.ask({ to: 'Service/ingress-nginx/ingress-nginx-controller', via: '*', perSecond: 3 });
  cluster.advance(3_000);
  expect(places()).toEqual([expect.any(Number), before]);
});

it('a Job keeps the line of its call when it has completed', () => {
  const watched = running();
  const container = {
    name: 'main',
    image: 'busybox',
    command: ['true'],
    env: [{ name: 'API_URL', value: 'http://api' }],
  };
  const spec = { template: { spec: { restartPolicy: 'Never', containers: [container] } } };
  watched.cluster.apply([{ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'once' }, spec }]);
  watched.cluster.advance(30_000);
  const scene = look(watched);
  expect(textOf(scene.boxes)).toContain('Completed');
  expect(named(scene, 'call/Job/default/once')).toHaveLength(1);
});

it('a CronJob names what it will call until a run has a line there', () => {
  const watched = running();
  watched.cluster.run('kubectl create cronjob report --image=busybox --schedule=@daily -- true');
  watched.cluster.run('kubectl set env cronjob/report API_URL=http://api');
  watched.cluster.advance(5_000);
  expect(textOf(named(look(watched), 'coming-calls/'))).toBe('next run calls api');
  watched.cluster.run('kubectl create job now --from=cronjob/report');
  watched.cluster.advance(30_000);
  const scene = look(watched);
  expect([named(scene, 'coming-calls/').length, named(scene, 'call/CronJob/').length]).toEqual([0, 1]);
});

it('a pod that cannot resolve a name is marked until that name resolves, whatever else it reaches', () => {
  const watched = running();
  const { cluster } = watched;
  cluster.run('kubectl run client --image=curlimages/curl:8.17.0 -- sleep infinity');
  cluster.advance(30_000);
  cluster.ask({ to: 'http://stock', from: 'Pod/default/client', perSecond: 2 });
  cluster.ask({ name: 'others', to: 'http://api', from: 'Pod/default/client', perSecond: 4 });
  cluster.advance(3_300);
  expect(textOf(look(watched).boxes)).toContain(TEXT.causes['no-name']);
  cluster.run('kubectl expose deployment web --name=stock --port=80');
  cluster.advance(3_000);
  expect(textOf(look(watched).boxes)).not.toContain(TEXT.causes['no-name']);
});
