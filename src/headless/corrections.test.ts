import { expect, it } from 'vitest';
import { callersIn, usersIn } from '../model/edit-calls.ts';
import { storeOf } from '../model/object-store.ts';
import { app } from '../worker/drill/test-apps.ts';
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
    });
    const store = storeOf(replay.state);
    expect(
      [usersIn(store, {}), ...callersIn(store, {})].map(({ calls }) => calls.map(({ target }) => target).join()).sort(),
    ).toEqual(['Service/default/shop-admin', 'Service/default/shop-api', 'Service/default/shop-api', 'api.stripe.com']);
    await expect(correct(replay, { call: ['web'] })).rejects.toThrow('--call has to be FROM=TO');
    await expect(correct(replay, { call: ['wbe=api'] })).rejects.toThrow(/wbe does not name one workload.*shop-web/);
  }));
