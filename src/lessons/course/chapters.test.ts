/** The sweep proves that these stops can be done, and that their controls are drawn. */
import { describe, expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { type Stop, viewAt } from '../format/lesson.ts';
import { solutionLines } from '../format/tasks.ts';
import { COURSE } from './course.ts';

/** For the parts that have no process to switch off: what the reader runs in their place, or to put them out of action. */
const BY_HAND: Readonly<Partial<Record<string, RegExp>>> = {
  kubectl: /^\$ curl .*-X PATCH/,
  services: /kind: EndpointSlice/,
  dns: /coredns .*--replicas=0/,
  cni: /mv \/etc\/cni\//,
};

function isHandsOnWith(part: string, { tasks, touch, buttonAt, do: actions = [] }: Stop): boolean {
  const isOnPart = buttonAt?.startsWith(part) === true;
  const steps = tasks?.flatMap(({ solution }) => solution) ?? (isOnPart ? actions : []);
  const byHand = BY_HAND[part];
  if (byHand) return solutionLines(steps).some((line) => byHand.test(line));
  const hasSwitch = typeof touch === 'object' && touch.some((name) => name.startsWith(`switch/${part}`));
  return (isOnPart || hasSwitch) && steps.some((step) => typeof step === 'object' && 'break' in step);
}

describe.each(COURSE.chapters)('the chapter %s', (name) => {
  const lesson = lessonAt(`src/lessons/course/chapters/${name}.yaml`);
  const views = lesson.stops.map((_, i) => viewAt(lesson, i));
  const onMap = lesson.stops.filter((_, i) => views[i] === 'map');

  it('lets the reader break its component on the map, or do its job by hand', () => {
    expect(lesson.parts?.map((part) => onMap.some((stop) => isHandsOnWith(part, stop)))).toEqual([true]);
  });

  it('begins on the map, and has no other map', () => {
    expect(views[0]).toBe('map');
    expect(views).not.toContain('idea/cluster');
  });
});
