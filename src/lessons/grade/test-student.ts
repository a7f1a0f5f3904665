import { createCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { writeFileAct } from '../../model/laptop.ts';
import type { Act } from '../../model/protocol/act.ts';
import { History } from '../../runs/history/history.ts';
import { runOf } from '../../runs/saving/run-of.ts';
import type { Entry, StopData, StopRun } from '../format/calls.ts';
import { clusterOf } from '../format/cluster.ts';
import type { HandIn, Homework } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import { variablesOf } from '../format/variation.ts';
import { handInOf } from '../homework/hand-in.ts';
import { homeworkOf } from '../homework/homework.ts';
import { enter, play } from '../play/stops.ts';

/** Does homework as the page would: with nothing but what is in the student's link. */
export class Student {
  readonly history: History;
  readonly visits: (Entry & { stopRun?: StopRun })[] = [];
  private readonly homework: Homework;
  private readonly answers: Record<number, number> = {};
  private readonly seed: number;

  constructor(given: Lesson | Homework, seed = 1) {
    loadAllParts();
    this.homework = JSON.parse(JSON.stringify('format' in given ? given : homeworkOf(given)));
    this.seed = seed;
    this.history = new History(createCluster({ ...clusterOf(this.homework.lesson), seed }), () => 0);
    this.next();
  }

  next(): this {
    this.visits.push(enter(this.history, this.stopData(this.visits.length)));
    return this;
  }

  type(line: string, seconds = 10): this {
    this.history.input({ act: 'type', terminal: '1', text: `${line}\n` }, () => {});
    return this.wait(seconds);
  }

  touch(act: Act, seconds = 10): this {
    this.wait(1).history.input(act, () => {});
    return this.wait(seconds);
  }

  edit(name: string, change: (text: string) => string): this {
    this.history.input(writeFileAct(name, change(this.history.cluster.laptopFile(name) ?? '')), () => {});
    return this.wait(1);
  }

  wait(seconds: number): this {
    this.history.advanceTo(this.history.cluster.now + seconds * 1000);
    return this;
  }

  answer(choice: number): this {
    const index = this.visits.length - 1;
    const stopData = this.stopData(index);
    this.answers[index] = choice;
    if (stopData.stop.do) Object.assign(this.visits[index] ?? {}, { stopRun: play(this.history, stopData) });
    return this;
  }

  handIn(name = 'Ada'): HandIn {
    const run = runOf(this.history, this.history.cluster.options);
    return handInOf(this.homework, run, { answers: this.answers, visits: this.visits }, name);
  }

  private stopData(index: number): StopData {
    const { lesson } = this.homework;
    const names = this.visits.at(-1)?.names ?? variablesOf(lesson, this.seed);
    return { stop: lesson.stops[index] as StopData['stop'], files: filesAt(lesson, index), names };
  }
}
