import { expect, it } from 'vitest';
import { createEncoder } from './gif.ts';

it('a picture that stays is one long frame, and colours that are nearly the same stay apart', async () => {
  let pixels: number[] = [];
  const getImageData = () => ({ data: Uint8ClampedArray.from(pixels) }) as ImageData;
  const encoder = await createEncoder({ canvas: { width: 2, height: 1 }, getImageData });
  for (const [second, ms] of [
    [251, 100],
    [251, 200],
    [0, 50],
  ] as const) {
    pixels = [255, 255, 255, 255, second, 252, 253, 255];
    await encoder.add(ms);
  }
  const hex = Buffer.from(await (await encoder.finish()).arrayBuffer()).toString('hex');
  // Each frame begins with a graphic control extension, which holds its delay in hundredths of a second.
  const delays = [...hex.matchAll(/21f904..(..)00/g)].map(([, delay = '']) => Number.parseInt(delay, 16));
  expect(delays).toEqual([30, 5]);
  expect(hex).toContain('fffffffbfcfd');
});
