import { describe, expect, it } from 'vitest';
import { FAULT_KINDS } from '../../engine/cluster.ts';
import { hash32 } from '../../engine/kernel/random.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Run } from '../../model/runs/run.ts';
import { TestHost } from '../../worker/test-host.ts';
import { readRun, writeRun } from '../file/run-file.ts';
import { titleOf } from '../history/act-title.ts';

loadAllParts();

const PAUSED = { playing: false, speed: 1 };

/** A worker with the reader's run, which can be closed and opened again. */
class Reader {
  host = new TestHost({ seed: 1 }, PAUSED);

  get run(): Run {
    return this.host.ask({ ask: 'ownRun', isQuick: true })?.run as Run;
  }

  get view() {
    return this.host.said.findLast((message) => message.type === 'history')?.history;
  }

  wait(ms: number): void {
    this.host.send({ type: 'advance', ms });
    this.host.pass();
  }

  type(line: string): void {
    this.host.input({ act: 'type', terminal: '1', text: `${line}\n` });
    this.wait(4_000);
  }

  undo(): void {
    this.host.send({ type: 'undo' });
    this.host.pass();
  }

  show(branch: number | undefined, at = Number.MAX_VALUE): string {
    this.host.send({ type: 'seek', at, branch });
    this.host.pass();
    return this.host.ask({ ask: 'digest' });
  }

  /** The end of each branch. The shown one is shown again afterwards. */
  ends(): object[] {
    const { branches = [], current } = this.view ?? {};
    const ends = branches.map(({ id, name, parent }) => ({ id, name, parent, digest: this.show(id) }));
    this.show(current);
    return ends;
  }

  reopen(resumePoint?: string): void {
    const run = readRun(writeRun(this.run));
    this.host = new TestHost({ seed: 2 }, PAUSED);
    this.host.send({ type: 'load', run, resumePoint });
    this.host.pass();
  }
}

it.each([1, 2])('random actions, undos and reopenings lose no branch, with seed %i', (seed) => {
  const steps = Array.from({ length: 16 }, (_, i) => hash32(`${seed} ${i * 7_919}`) >>> 8);
  const readers = [new Reader(), new Reader()];
  for (const reader of readers) {
    reader.type('kubectl create deployment web --image=nginx --replicas=2');
    for (const [i, step] of steps.entries()) {
      const branches = reader.view?.branches ?? [];
      const take = [
        () => reader.type(`kubectl scale deployment web --replicas=${1 + (i % 4)}`),
        () => reader.type(`kubectl run pod-${i} --image=nginx`),
        () => reader.type('kubectl rollout restart deployment web'),
        () => reader.undo(),
        () => reader.show(branches[step % branches.length]?.id),
      ];
      take[step % take.length]?.();
      if (i % 5 === 4) reader.undo();
      if (i % 4 === 3 && reader === readers[1]) reader.reopen();
    }
  }
  const [stayed, reopened] = readers.map((reader) => reader.ends());
  expect(stayed?.length).toBeGreaterThan(2);
  expect(reopened).toEqual(stayed);
});

it('a branch that is shown for the first time brings its marks for the timeline', () => {
  const reader = new Reader();
  reader.host.input({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  reader.wait(1_000);
  reader.undo();
  reader.reopen();
  expect(reader.view?.branches.map(({ name }) => name)).toEqual(['main', 'before power off kind-worker']);
  reader.show(1);
  const { record } = reader.host.said.findLast(
    (said) => said.type === 'frame' && said.record,
  ) as typeof reader.host.frame;
  expect(record?.marks.map(({ kind }) => kind)).toContain('fault');
});

it('the shop and its users cannot be undone, also after a reload', () => {
  const reader = new Reader();
  reader.host.send({ type: 'create', options: { seed: 1 }, hasShop: true, ...PAUSED });
  reader.undo();
  reader.reopen();
  reader.undo();
  expect(reader.host.said).toContainEqual({ type: 'declined', why: 'nothingToUndo' });
  expect(reader.run.inputs.map(({ input }) => input.act)).toEqual(['apply', 'ask']);
});

describe('a long run that is resumed', () => {
  /** The test's clock stands still while the engine works, so the point of a lab is given a past here. */
  function resumed(): { reader: Reader; point: string; earlier: string; end: string } {
    const reader = new Reader();
    const beginning = { at: 0, after: reader.run.until.after };
    reader.type('kubectl create deployment web --image=nginx');
    reader.wait(200_000);
    reader.type('kubectl scale deployment web --replicas=3');
    reader.wait(200_000);
    const earlier = reader.show(undefined, 150_000);
    const end = reader.show(undefined);
    const past = { beginning, workMs: 5_000, record: { messages: [], captions: [], marks: [] } };
    const point = JSON.stringify({ ...JSON.parse(reader.host.ask({ ask: 'resumePoint' }) as string), past });
    reader.reopen(point);
    return { reader, point, earlier, end };
  }

  it('still has its past', () => {
    const { reader, earlier, end } = resumed();
    expect(reader.view?.keptFrom).toBe(408_000);
    expect([reader.show(undefined, 150_000), reader.show(undefined)]).toEqual([earlier, end]);
  });

  it('can undo what was done before the point, which then fits the run no more', () => {
    const { reader, point, end } = resumed();
    reader.undo();
    expect(reader.host.now).toBe(204_000);
    reader.type('kubectl scale deployment web --replicas=2');
    reader.wait(300_000);
    const digest = reader.host.ask({ ask: 'digest' });
    reader.reopen(point);
    expect([reader.host.ask({ ask: 'digest' }), reader.show(1)]).toEqual([digest, end]);
  });
});

it.each([
  [{ id: 2 }, 'branches.others[0].id: another branch has this number'],
  [{ shares: { branch: 7, inputs: 1 } }, 'branches.others[0].shares: no earlier branch has these inputs'],
  [{ shares: { branch: 2, inputs: 5 } }, 'branches.others[0].shares: no earlier branch has these inputs'],
  [{ until: { at: -1, after: 0 } }, 'branches.others[0].until.at: not a time'],
])('a file whose branch has %j is refused', (damage, why) => {
  const until = { at: 0, after: 0 };
  const others = [{ id: 1, forkedAt: 0, inputs: [], until, ...damage }];
  const branches = { shown: { id: 2, forkedAt: 0 }, others };
  const run = { format: 'orrery-run', version: 2, options: {}, inputs: [], until, branches };
  expect(() => readRun(JSON.stringify(run))).toThrow(why);
});

it('every fault has a name in plain words', () => {
  const unnamed = Object.keys(FAULT_KINDS).filter((kind) => titleOf({ act: 'inject', fault: { kind } }) === kind);
  expect(unnamed).toEqual([]);
});
