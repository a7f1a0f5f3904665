import { afterEach, expect, it, vi } from 'vitest';
import { Copies } from './copies.ts';

afterEach(() => void vi.unstubAllGlobals());

it('downloads the pages once, although it is asked again meanwhile, and again after a failure', async () => {
  const addAll = vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue(undefined);
  vi.stubGlobal('Request', class {});
  vi.stubGlobal('caches', { match: async () => undefined, open: async () => ({ addAll, put: async () => {} }) });
  const copies = new Copies({ id: '1', files: ['index.html'] }, '/');
  await expect(copies.makeWhole(['en'])).rejects.toThrow('offline');
  expect(await Promise.all([copies.makeWhole(['en']), copies.makeWhole(['en'])])).toEqual([true, true]);
  expect(addAll).toHaveBeenCalledTimes(2);
});
