import { createImmerStore } from '../../kit/immer-store.ts';
import { perSession } from '../../session/per-session.ts';
import type { Project } from './project.ts';

interface Progress {
  /** Absent while no commands are offered. */
  readonly project?: Project | undefined;
  readonly step: number;
}

/** The project belongs to the cluster for which it was written. */
export const progressStore = perSession((session) => {
  const store = createImmerStore<Progress>({ step: 0 });
  let { run } = session.mirror;
  session.mirror.subscribe('place', () => {
    if (session.mirror.run !== run) store.setState({ project: undefined });
    run = session.mirror.run;
  });
  return store;
});
