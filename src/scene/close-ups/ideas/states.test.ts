// @module-tag slow
// @module-tag first

/**
 * Takes each picture to the moments that it must show, and checks them in every language, on a desk and on a phone.
 * CI takes one moment of each. `IDEAS=NAME` takes all moments of that picture, and `SVG_FOLDER=somewhere` also writes
 * them there. It calls `vi.resetModules`, so it runs in a process of its own.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { paletteOf } from '../../../client/export/palette.ts';
import { bySuite } from '../../../engine/testing/effort.ts';
import { pictureFlaws, wordCount } from '../../../testing/pictures/flaws.ts';
import { picturesByLanguage, TESTED_IDEAS } from '../../../testing/pictures/languages.ts';
import { DESK, PHONE, Reader, statesOf } from '../../../testing/pictures/reader.ts';
import { onWall } from '../../../ui/lessons/guide/on-wall.ts';
import { withCaption } from '../../kit/caption.ts';
import type { Size } from '../../kit/geometry.ts';
import { illustration } from '../../kit/staging.ts';
import { sceneToSvg } from '../../kit/svg.ts';

const MOST_WORDS = 60;
const MOST_WORDS_ON_MAP = 160;
/** Of each picture's states, and of its examples. */
const MOST_TRIED = process.env.IDEAS ? Infinity : bySuite({ ci: 1, long: Infinity });

const ideas = await Promise.all(
  TESTED_IDEAS.map(async (idea) => [idea, (await Reader.of(idea)).picture, await statesOf(idea)] as const),
);
const languages = await picturesByLanguage();

function keep(name: string, reader: Reader, size: Size, theme: 'light' | 'dark'): void {
  const folder = process.env.SVG_FOLDER;
  if (!folder) return;
  mkdirSync(folder, { recursive: true });
  const scene = reader.scene(size);
  const caption = {
    lines: [{ text: scene.situation?.lead ?? '', isBold: true }, { text: scene.situation?.rest ?? '' }],
  };
  const svg = sceneToSvg(withCaption(scene, caption), { title: name, palette: paletteOf({ theme }) });
  writeFileSync(`${folder}/${name.replace(/[^\w.-]+/g, '_')}.svg`, svg);
}

describe.each(ideas)('%s', (idea, picture, states) => {
  const examples = new Map();
  afterAll(() => examples.clear());

  const tried = Object.entries(states ?? {}).slice(0, MOST_TRIED);
  it.each(tried.map((state, i) => [...state, i] as const))('shows: %s', (name, play, i) => {
    const reader = new Reader(picture, examples);
    const number = String(i + 1).padStart(2, '0');
    try {
      play(reader);
    } finally {
      keep(`${idea}.${number}.${name}.desk`, reader, DESK, 'light');
      keep(`${idea}.${number}.${name}.phone`, reader, PHONE, 'dark');
    }
    const flaws = languages.flatMap(([code, views]) =>
      [DESK, PHONE].flatMap((size) =>
        pictureFlaws(reader.scene(size, {}, views.get(idea)!(reader.subject))).map(
          (flaw) => `${code} ${size.width}: ${flaw}`,
        ),
      ),
    );
    expect(flaws).toEqual([]);
    const wall = { staging: onWall() };
    // Present mode enlarges a scene so that 12 px become 20, and the map makes use of that.
    expect(pictureFlaws(reader.scene(DESK, wall), idea === 'cluster' ? 12 : undefined)).toEqual([]);
    expect(wordCount(reader.scene())).toBeLessThanOrEqual(idea === 'cluster' ? MOST_WORDS_ON_MAP : MOST_WORDS);
    const still = reader.scene(DESK, { hasControls: false });
    expect(pictureFlaws(still)).toEqual([]);
    expect(still.boxes.filter(({ action }) => action && 'acts' in action)).toEqual([]);
  });

  it('has states, and something to show in each of its examples', () => {
    expect(Object.keys(states ?? {})).not.toEqual([]);
    expect(picture.examples).not.toEqual([]);
    for (const { name } of picture.examples.slice(0, MOST_TRIED)) {
      const { boxes } = new Reader(picture, examples).example(name).wait(1_000).scene();
      expect(
        boxes.map(({ id }) => id).filter((id) => id === 'lack' || id === 'failure'),
        name,
      ).toEqual([]);
    }
  });
});

it.runIf(TESTED_IDEAS.includes('cluster'))(
  'leaves half of a phone to the lesson beside the nodes and customers',
  async () => {
    const reader = (await Reader.of('cluster')).example('nodes').press('plug/kind-worker').wait(8_000);
    const staging = illustration([]);
    for (const [, views] of languages) {
      const scene = reader.scene(
        { width: 390, height: 400 },
        { staging, hasControls: false },
        views.get('cluster')!(reader.subject),
      );
      expect(pictureFlaws(scene)).toEqual([]);
    }
  },
);
