import { expect, it } from 'vitest';
import { createCluster } from '../../../../engine/index.ts';
import { IDEAS } from '../../../../model/view-addresses.ts';
import { manifestsOf, watch } from '../../../../testing/scenes/clusters.ts';
import { questionsAbout } from '../../../features/pictures/questions-about.ts';
import { mainActions } from '../../../features/selection/main-actions.ts';
import { choicesFor } from '../../../features/selection/table.ts';
import { createTestSession } from '../../../testing/session.ts';
import { isActedOn } from './details.ts';

const VIEWS = ['machines', 'fleet', 'apps', 'node/kind-worker', 'control-plane', ...IDEAS.map((one) => `idea/${one}`)];

it('an object of any kind offers the same actions in every view, and its questions are behind More', () => {
  const { cluster, state: mirror } = watch(createCluster({ seed: 1, workers: 1 }));
  cluster.apply(manifestsOf({ name: 'web', replicas: 2 }));
  cluster.run("kubectl create cronjob report --image=busybox --schedule='0 2 * * *'");
  cluster.run('kubectl create job once --image=busybox');
  cluster.run('kubectl create secret generic password');
  cluster.run('kubectl create ingress web --rule=web.test/=web:80');
  cluster.advance(15_000);
  const session = { ...createTestSession(), mirror };
  const keys = mirror.kinds().flatMap((kind) => mirror.keysOfKind(kind).slice(-1));
  expect(keys.length).toBeGreaterThan(20);
  for (const key of keys) {
    const selection = { type: 'object', key } as const;
    const offersIn = (address: string, presenting: boolean) => {
      session.view.setState({ address, presenting, selection });
      return {
        hasMenu: isActedOn(selection, address),
        first: mainActions(session, selection).rows.map(({ choice }) => choice.id),
        all: choicesFor(session, selection).map(({ id }) => id),
      };
    };
    const onMap = offersIn('map', false);
    for (const view of VIEWS)
      for (const presenting of [false, true]) expect(offersIn(view, presenting), `${key} in ${view}`).toEqual(onMap);
    expect(onMap.all, key).toContain('delete');
    for (const { address } of questionsAbout(mirror, selection)) {
      expect(onMap.all, key).toContain(address);
      expect(onMap.first, key).not.toContain(address);
    }
  }
});
