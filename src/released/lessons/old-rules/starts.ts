import type { Lesson } from '../../../lessons/format/lesson.ts';

/** Until c8ab79a5, pods and components started more readily. A lesson that leaves out an add-on is a later one. */
export function withFormerStarts(lesson: Lesson): Lesson {
  const { rules, cluster } = lesson;
  if ((rules ?? cluster?.networkPlugin ?? cluster?.kubeProxy) !== undefined) return lesson;
  return { ...lesson, cluster: { ...cluster, lenient: cluster?.lenient ?? true } };
}

/** The options as the lesson's author has written them. */
export function withoutLeniency(cluster: Lesson['cluster']): Lesson['cluster'] {
  if (cluster?.lenient === undefined) return cluster;
  const { lenient: _, ...written } = cluster;
  return Object.keys(written).length > 0 ? written : undefined;
}
