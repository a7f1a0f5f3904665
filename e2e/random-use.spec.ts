import { expect, test } from '@playwright/test';
import { SEED } from '../src/engine/testing/effort.ts';
import { RandomUser } from './random-user.ts';

/** Two seeds are played, beginning with `SEED`. `SEEDS=200` plays seeds 1 to 200, and `SEEDS=17-17` one of them. */
const SEEDS = process.env.SEEDS ?? `${SEED}-${SEED + 1}`;
const [first = 1, last = first] = SEEDS.replace(/^\d+$/, '1-$&').split('-').map(Number);
const STEPS = Number(process.env.STEPS ?? 40);

test.describe.configure({ mode: 'parallel' });
test.use({ acceptDownloads: false, permissions: ['clipboard-read', 'clipboard-write'] });

for (let seed = first; seed <= last; seed++)
  test(`the page survives random use, seed ${seed}`, { tag: seed === first ? [] : '@long' }, async ({
    page,
    context,
  }) => {
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.stack ?? error.message));
    // React writes here what a boundary has caught, and the engine which of its components has thrown.
    page.on('console', (message) => {
      // The test's server has no broker for a class.
      if (message.type() === 'error' && !message.text().startsWith('WebSocket connection')) errors.push(message.text());
    });
    page.on('filechooser', () => {});
    context.on('page', (other) => void other.close());
    const user = new RandomUser(page, seed);
    await user.arrive();
    for (let step = 0; step < STEPS && errors.length === 0; step++) await user.act();
    const steps = `after these steps:\n${user.steps.join('\n')}`;
    if (process.env.SHOW_STEPS) console.log(steps);
    expect(errors, steps).toEqual([]);
    await expect(page.getByRole('button').first(), steps).toBeVisible();
    await expect(page.locator('[data-failure]'), steps).toHaveCount(0);
  });
