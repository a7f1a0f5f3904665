import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { addressOf, type PageData } from './catalogue.ts';
import { progress } from './progress/progress.ts';
import { TEXT } from './text.ts';

const INTRODUCTIONS: Readonly<Partial<Record<NonNullable<Lesson['topic']>, string>>> = {
  pods: 'debugging',
  workloads: 'deployments',
  configuration: 'configmaps',
  scheduling: 'resources',
  services: 'services',
  storage: 'volumes',
  security: 'rbac',
};

/** Leads from a challenge to the first lesson on its topic, unless the reader has done that. */
export function Groundwork({
  data,
  lesson: { topic, domains },
}: {
  readonly data: PageData;
  readonly lesson: Lesson;
}): ReactNode {
  const isRollout = topic === 'workloads' && domains?.includes('ckad/deployment');
  const first = topic && data.catalogue.find(({ id }) => id === (isRollout ? 'rolling-updates' : INTRODUCTIONS[topic]));
  const isDone = useStore(progress, ({ lessons }) => first && lessons[first.id]?.isDone);
  return first && !isDone && <a href={addressOf(first.id)}>{TEXT.groundwork(first.title)}</a>;
}
