/** What dbdfc09f left in a browser and in a learning platform. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { expect, it, onTestFinished, vi } from 'vitest';
import { signatureOf } from '../../../lessons/homework.ts';
import { lessonOf } from '../../../lessons/test-example.ts';
import { ADDITIONS_ID } from '../../../single-file/contents.ts';
import { readPreferences } from '../../session/preferences.ts';
import { scormPackageOf } from '../homework/scorm-package.ts';
import { browserKeeper } from './keeper.ts';

const released = (file: string): string => readFileSync(`src/worker/testdata/released/dbdfc09f/${file}`, 'utf8');
const lesson = lessonOf(released('open-a-shop.lesson.yaml'));
const stored: Record<string, string> = JSON.parse(released('storage.json')).localStorage;
const storage = { getItem: (key: string) => stored[key] ?? null } as Storage;

it("a student's work is found under its key", async () => {
  vi.stubGlobal('window', { localStorage: storage });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(await browserKeeper(signatureOf(lesson)).load()).toEqual(
    JSON.parse(stored['orrery.homework 2gl61z Open a shop'] ?? ''),
  );
});

it('the preferences are kept', () => {
  expect(readPreferences(() => storage)).toMatchObject({ theme: 'system', dockOpen: true, dockHeight: 240 });
});

it('a SCORM package has the same manifest, so a platform takes it for the same course', () => {
  const site = `<script type="application/json" id="${ADDITIONS_ID}">{}</script>`;
  const manifest = unzipSync(scormPackageOf(lesson, site))['imsmanifest.xml'] as Uint8Array;
  expect(strFromU8(manifest)).toBe(released('open-a-shop.imsmanifest.xml'));
});
