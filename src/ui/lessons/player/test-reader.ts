/** A reader of Learn without a page. A test that uses it connects the page's line to an engine in its own thread. */

import { createWorkerSource } from '../../../client/client.ts';
import type { Lesson, Stop } from '../../../lessons/format/lesson.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { objectsOf } from '../../../model/state/cluster-state.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { call, stepperOf } from '../../session/calls.ts';
import { createSession } from '../../session/create-session.ts';
import { compareWithScript, type OffScript } from './off-script.ts';
import { goTo, leaveStop, openLesson, solveTask } from './runner.ts';
import { type LessonState, lessonStore, stopDataNow, stopOf } from './store.ts';

export class Reader {
  readonly session = createSession(createWorkerSource());

  get state(): LessonState {
    return lessonStore(this.session).getState();
  }

  get stop(): Stop {
    return stopOf(this.state) as Stop;
  }

  /** Starts a stop in a new cluster. */
  async open(lesson: Lesson, index = 0, seed = 1): Promise<OffScript> {
    await openLesson(this.session, lesson, { seed, auto: 'nothing', saysOnStage: false });
    if (index > 0) await goTo(this.session, index);
    return this.look();
  }

  look(): Promise<OffScript> {
    return compareWithScript(this.session);
  }

  list<Kind = KubernetesObject>(kind: string): Kind[] {
    const { mirror } = this.session;
    return objectsOf(mirror, mirror.keysOfKind(kind)) as Kind[];
  }

  wait(seconds: number): Promise<void> {
    return stepperOf(this.session).passTo(this.session.mirror.now + 1000 * seconds);
  }

  async type(line: string, seconds = 5): Promise<OffScript> {
    await this.wait(1);
    void this.session.source.input({ act: 'type', terminal: '2', text: `${line}\n` });
    await this.wait(seconds);
    return this.look();
  }

  async perform(steps: readonly Step[]): Promise<void> {
    const stop = { name: '', tasks: [{ text: '', until: { seconds: '1..' }, solution: steps }] };
    const stopData = { ...stopDataNow(this.session), stop };
    await this.wait(1);
    await call(this.session, 'lessons', 'solve', { stopData, since: this.session.mirror.now, marks: [] });
  }

  /** Does the stop as its solution says. A goal stays open if that does not meet it. */
  async finish(): Promise<OffScript> {
    const { tasks, goal } = this.stop;
    if (tasks) await solveTask(this.session, tasks.length - 1);
    else if (goal) await this.meet(goal.solution);
    else await goTo(this.session, this.state.index, 'reached');
    return this.look();
  }

  async goOn(): Promise<OffScript> {
    await leaveStop(this.session, this.state.index);
    return this.look();
  }

  private async meet(solution: readonly Step[]): Promise<void> {
    const question = { stopData: stopDataNow(this.session), since: this.state.visits[this.state.index]?.at ?? 0 };
    await this.perform(solution).catch(() => {});
    for (let seconds = 5; seconds <= 320; seconds *= 2) {
      await this.wait(seconds);
      if ((await call(this.session, 'lessons', 'streak', question)).isMet)
        return lessonStore(this.session).setState({ phase: 'reached' });
    }
  }
}
