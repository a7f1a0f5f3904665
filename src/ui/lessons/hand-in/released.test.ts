/** What released versions left of homework in a browser and in a learning platform. */
import { strFromU8, unzipSync } from 'fflate';
import { Scorm12API } from 'scorm-again';
import { afterEach, expect, it, vi } from 'vitest';
import { signatureOf } from '../../../lessons/homework/homework.ts';
import { lessonOf } from '../../../lessons/homework/test-example.ts';
import { keptBy, sample, storageWith } from '../../../server/test-released.ts';
import { ADDITIONS_ID } from '../../../single-file/contents.ts';
import { readPreferences } from '../../session/preferences.ts';
import { scormPackageOf } from '../homework/scorm-package.ts';
import { browserKeeper } from './keeper.ts';
import { LmsKeeper } from './scorm.ts';

const VERSIONS = ['dbdfc09f', '17140cd0'];
const lesson = lessonOf(sample('dbdfc09f/open-a-shop.lesson.yaml'));
const storedBy = (version: string): Record<string, string> =>
  JSON.parse(sample(`${version}/storage.json`)).localStorage;

function openBrowserWith(items: Readonly<Record<string, string>>): void {
  const localStorage = storageWith(items);
  vi.stubGlobal('window', { localStorage });
  vi.stubGlobal('localStorage', localStorage);
}

afterEach(() => void vi.unstubAllGlobals());

it.each(VERSIONS)("a student's work of %s is found under its key", async (version) => {
  const stored = storedBy(version);
  openBrowserWith(stored);
  expect(await browserKeeper(signatureOf(lesson)).load()).toEqual(
    JSON.parse(stored['orrery.homework 2gl61z Open a shop'] ?? ''),
  );
});

it.each(VERSIONS)('the preferences of %s are kept', (version) => {
  const storage = storageWith(storedBy(version));
  expect(readPreferences(() => storage)).toMatchObject({ theme: 'system', leftOpen: true });
});

it.each([
  ['dbdfc09f', undefined],
  ['17140cd0', 60],
])('a SCORM package has the manifest of %s, so a platform takes it for the same course', (version, passMark) => {
  const site = `<script type="application/json" id="${ADDITIONS_ID}">{}</script>`;
  const manifest = unzipSync(scormPackageOf(lesson, site, passMark))['imsmanifest.xml'] as Uint8Array;
  expect(strFromU8(manifest)).toBe(sample(`${version}/open-a-shop.imsmanifest.xml`));
});

function resumeAttempt(): ReturnType<LmsKeeper['load']> {
  const api = new Scorm12API({ logLevel: 5 });
  api.loadFromJSON(JSON.parse(sample('17140cd0/more/open-a-shop.cmi.json')));
  return new LmsKeeper(api, signatureOf(lesson)).load();
}

it("an attempt resumes from a platform's suspend_data on another computer", async () => {
  openBrowserWith({});
  expect(await resumeAttempt()).toMatchObject({
    stops: [{ inputs: [{ type: expect.stringContaining('kubectl expose deployment shop') }] }, { answer: 1 }],
    done: ['1.1', '1.2', '2'],
  });
});

it("an attempt resumes from the browser's copy on the same computer", async () => {
  openBrowserWith(keptBy('scorm').localStorage);
  // Only the browser's copy has the text of an answer.
  expect((await resumeAttempt())?.stops[1]).toEqual({ answer: 1, answerText: 'Six of them' });
});
