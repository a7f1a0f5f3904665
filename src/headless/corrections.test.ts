import { expect, it } from 'vitest';
import { declaredRoleOf, ROLE } from '../model/apps/app-roles.ts';
import { callersIn, usersIn } from '../model/apps/edit-calls.ts';
import { storeOf } from '../model/objects/object-store.ts';
import { annotating } from '../model/protocol/annotating.ts';
import { app } from '../own-app/tests/test-apps.ts';
import { correct } from './corrections.ts';
import { inReplay } from './pictures.ts';

it('moves the entrance, and adds and hides calls by the names that a picture shows', () =>
  inReplay(async (replay) => {
    await replay.create({ seed: 1, workers: 1 });
    const text =
      app('shop-web', { calls: 'shop-gone', service: { type: 'NodePort' } }) + app('shop-api') + app('shop-admin');
    await Promise.all([replay.input({ act: 'apply', text }), replay.pass(5000)]);
    await correct(replay, {
      entrance: ['admin'],
      call: ['web,admin=api', 'api=api.stripe.com'],
      'hide-call': ['web=gone'],
      role: ['web,api=singleton'],
    });
    const store = storeOf(replay.state);
    expect(
      [usersIn(store, {}), ...callersIn(store, {})].map(({ calls }) => calls.map(({ target }) => target).join()).sort(),
    ).toEqual(['Service/default/shop-admin', 'Service/default/shop-api', 'Service/default/shop-api', 'api.stripe.com']);
    await expect(correct(replay, { call: ['web'] })).rejects.toThrow('--call has to be FROM=TO');
    await expect(correct(replay, { call: ['wbe=api'] })).rejects.toThrow(/wbe does not name one workload.*shop-web/);
    expect(store.list('Deployment', 'default').flatMap((one) => declaredRoleOf(one) ?? [])).toEqual([
      'singleton',
      'singleton',
    ]);
    await expect(correct(replay, { role: ['web'] })).rejects.toThrow('--role has to be WORKLOAD=ROLE');
    await expect(correct(replay, { role: ['web=db'] })).rejects.toThrow('Choose from: stateless, stateful');
    const mistyped = annotating('Deployment/default/shop-api', { [ROLE]: 'db' });
    await Promise.all([replay.input(mistyped), replay.pass(replay.state.now + 1000)]);
    await expect(correct(replay, {})).rejects.toThrow('shop-api is "db", which is not a role');
    await correct(replay, { role: ['api=stateful'] });
  }));
