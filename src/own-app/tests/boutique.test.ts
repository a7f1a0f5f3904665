import { expect, it } from 'vitest';
import { boutique } from '../../../scripts/bench/apps.ts';
import { run } from '../../server/commands/drill.ts';
import { folderWith, printedBy } from '../../server/commands/test-command.ts';

// A report has 300 words, and 50 more with which its questions say what was found and where.
it('reports on Online Boutique in at most 350 words', { timeout: 400_000 }, async () => {
  const text = boutique('default')
    .map((object) => JSON.stringify(object))
    .join('\n---\n');
  const { code, out } = await printedBy(() => run({ files: [folderWith({ 'app.yaml': text })('app.yaml')] }));
  expect(code).toBe(0);
  expect(out).toContain('redis-cart');
  expect(out.trim().split(/\s+/).length).toBeLessThanOrEqual(350);
});
