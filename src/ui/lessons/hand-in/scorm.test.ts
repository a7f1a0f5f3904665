import { strFromU8, unzipSync } from 'fflate';
import { Scorm12API } from 'scorm-again';
import { expect, it } from 'vitest';
import type { HandIn, StopWork } from '../../../lessons/format/homework.ts';
import { signatureOf } from '../../../lessons/homework/homework.ts';
import { COMPLETE_EXAMPLE, lessonOf } from '../../../lessons/homework/test-example.ts';
import { hashOf } from '../../../model/text/hash.ts';
import { ADDITIONS_ID } from '../../../single-file/contents.ts';
import { scormPackageOf } from '../homework/scorm-package.ts';
import { findApi, LmsKeeper } from './scorm.ts';

const lesson = lessonOf(COMPLETE_EXAMPLE);
const of = signatureOf(lesson);
const workOf = (...stops: StopWork[]): HandIn => ({
  format: 'orrery-hand-in',
  version: 1,
  student: '',
  of,
  seed: 1,
  stops,
  names: {},
});
const typed = (count: number): StopWork => ({
  ms: count,
  inputs: Array.from({ length: count }, (_, ms) => ({ ms, terminal: '1', type: `echo ${hashOf(`${ms}`)}\n` })),
});

/** One visit to the package, on a computer that has kept nothing. */
function visit(cmi: object = {}) {
  const api = new Scorm12API({ logLevel: 5 });
  api.loadFromJSON(cmi as Record<string, unknown>);
  return { api, keeper: new LmsKeeper(api, of) };
}

it('reports its score, and resumes in the next visit', async () => {
  const { api, keeper } = visit();
  expect(await keeper.load()).toBeUndefined();
  const work = workOf(typed(40), { answer: 1 });
  expect(await keeper.save(work, { earned: 3, possible: 5, done: ['1.1', '2'], isFinished: false })).toBe(true);
  keeper.close();
  expect(api.isTerminated()).toBe(true);
  const { core, suspend_data } = JSON.parse(api.renderCMIToJSONString()).cmi;
  expect(core).toMatchObject({
    lesson_status: 'incomplete',
    exit: 'suspend',
    score: { raw: '60', min: '0', max: '100' },
  });

  const next = visit({ suspend_data, core: { score: core.score }, student_data: { mastery_score: '70' } });
  expect(await next.keeper.load()).toEqual({ ...work, done: ['1.1', '2'] });
  await next.keeper.save(work, { earned: 2, possible: 5, done: [], isFinished: true });
  expect([next.api.cmi.core.score.raw, next.api.cmi.core.lesson_status]).toEqual(['60', 'failed']);
  await next.keeper.save(work, { earned: 4, possible: 5, done: [], isFinished: true });
  expect([next.api.cmi.core.score.raw, next.api.cmi.core.lesson_status]).toEqual(['80', 'passed']);
  next.keeper.close();
  expect(JSON.parse(next.api.renderCMIToJSONString()).cmi.core.exit).toBe('');
});

it.each([
  ['takes a break', 1, false, { lesson_status: 'incomplete', exit: 'suspend', score: { raw: '' } }],
  ['finishes below it', 1, true, { lesson_status: 'failed', exit: '', score: { raw: '20' } }],
  ['finishes above it', 4, true, { lesson_status: 'passed', exit: '', score: { raw: '80' } }],
])(
  'a platform that applies the pass mark itself is right about a student who %s',
  async (_, earned, isFinished, core) => {
    const api = new Scorm12API({ logLevel: 5, mastery_override: true });
    api.loadFromJSON({ core: { credit: 'credit', lesson_mode: 'normal' }, student_data: { mastery_score: '70' } });
    const keeper = new LmsKeeper(api, of);
    expect(await keeper.save(workOf(typed(3)), { earned, possible: 5, done: ['1.1'], isFinished })).toBe(true);
    keeper.close();
    expect(JSON.parse(api.renderCMIToJSONString()).cmi.core).toMatchObject(core);
  },
);

it.each([
  ['its last stop', [typed(40), { answer: 1 }]],
  ['its first stop', []],
])('of work that is too long in %s, the score, the solved tasks and the first commands are kept', async (_, before) => {
  const { api, keeper } = visit();
  const standing = { earned: 5, possible: 5, done: ['1.1', '1.2', '2', '3'], isFinished: true };
  expect(await keeper.save(workOf(...before, typed(2_000)), standing)).toBe(true);
  expect([api.cmi.core.score.raw, api.cmi.core.lesson_status]).toEqual(['100', 'completed']);
  const resumed = await visit({ suspend_data: api.cmi.suspend_data }).keeper.load();
  const count = resumed?.stops.at(-1)?.inputs?.length ?? 0;
  expect(count).toBeGreaterThan(100);
  expect(resumed).toEqual({ ...workOf(...before, typed(count)), done: standing.done });
});

it('an attempt that is finished stays finished after another visit, also if one input alone is too long', async () => {
  const { api, keeper } = visit();
  const standing = { earned: 5, possible: 5, done: ['1.1'], isFinished: true };
  const work = workOf({ inputs: [{ ms: 1, type: JSON.stringify(typed(5_000)) }] } as never);
  expect(await keeper.save(work, standing)).toBe(true);
  const next = visit({ suspend_data: api.cmi.suspend_data, core: { lesson_status: 'completed' } });
  expect(await next.keeper.load()).toMatchObject({ done: ['1.1'] });
  await next.keeper.save(work, standing);
  next.keeper.close();
  expect(JSON.parse(next.api.renderCMIToJSONString()).cmi.core).toMatchObject({ exit: '', lesson_status: 'completed' });
});

it('finds the API around a frame, also behind a window of another origin and an opener', () => {
  const topOf = (fields: object): object => Object.defineProperty(fields, 'parent', { value: fields });
  const { api } = visit();
  const foreign = topOf({
    opener: topOf({ API: api, opener: null }),
    get API() {
      throw new Error('SecurityError');
    },
  });
  expect(findApi({ parent: foreign } as Window)).toBe(api);
  expect(findApi(topOf({ opener: null }) as Window)).toBeUndefined();
});

it('the package has its manifest at the top, and a page without solutions', () => {
  const site = `<script type="application/json" id="${ADDITIONS_ID}">{}</script>`;
  const files = unzipSync(scormPackageOf({ ...lesson, title: 'Pods & <nodes>' }, site, 75));
  expect(Object.keys(files)).toEqual(['imsmanifest.xml', 'index.html']);
  const [manifest, page] = Object.values(files).map((bytes) => strFromU8(bytes));
  expect(manifest).toMatch(/<title>Pods &#38; &#60;nodes&#62;<\/title>.*adlcp:scormtype="sco" href="index.html"/s);
  expect(manifest).toMatch(/<adlcp:masteryscore>75<\/adlcp:masteryscore>\s*<\/item>/);
  expect(page).toContain('Deploy the shop');
  expect(page).not.toMatch(/kubectl expose|sooner|Put the label/);
});
