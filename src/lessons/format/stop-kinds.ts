import type { Lesson, Stop } from './lesson.ts';

/** A stop of bullets or of code and a plain question have none. */
export function hasPicture(stop: Stop): boolean {
  const words = stop.bullets ?? stop.question ?? stop.writtenAnswer ?? (stop.view ? undefined : stop.example);
  return words === undefined || (stop.do ?? stop.until ?? stop.tasks ?? stop.control ?? stop.goal) !== undefined;
}

/** Whether the cluster plays out the answer to a stop's question. If not, it is plain multiple choice. */
export const isPrediction = ({ question, do: acts, until, tasks, control }: Stop): boolean =>
  question !== undefined && (acts ?? until ?? tasks ?? control) !== undefined;

/** Whether the lesson itself moves the cluster on at this stop, so that there are steps to tell. */
export const isPlayed = (stop: Stop | undefined): boolean => (stop?.do ?? stop?.until) !== undefined;

/** The first stop that has to be played on the way to this one. */
export function firstNeededFor({ independentStops, stops }: Lesson, index: number): number {
  const prepared = stops.findLastIndex(({ prepare }, i) => prepare && i <= index);
  return independentStops ? Math.max(0, prepared) : 0;
}
