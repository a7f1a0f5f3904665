import type { LessonGroup } from '../../../lessons/course/course.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { TEXT } from './text.ts';

/** What lists say of a lesson of the course. */
export interface Listing
  extends Pick<Lesson, 'title' | 'tagline' | 'description' | 'minutes' | 'parts' | 'topic' | 'difficulty' | 'domains'> {
  readonly id: string;
  readonly shelf: LessonGroup;
  /** Only the home page has them, for the cheat sheet. */
  readonly commands?: Lesson['commands'];
}

export type Catalogue = readonly Listing[];

/** What the build writes into each page of Learn; the home page has no lesson. */
export interface PageData {
  readonly catalogue: Catalogue;
  readonly id?: string;
  readonly lesson?: Lesson;
  readonly isArchitecture?: boolean;
  /** Of a page that starts its cluster at once. */
  readonly cluster?: Lesson['cluster'];
}

export function titleOf({ lesson, isArchitecture }: PageData): string {
  if (lesson) return TEXT.pageTitle([lesson.title, lesson.tagline].filter(Boolean).join(': '));
  return isArchitecture ? TEXT.pageTitle(TEXT.architecture.title) : `${TEXT.heading} · ${TEXT.product}`;
}

/** The lessons in which the reader writes an operator. They lead on to its template in free play. */
export const OPERATOR_LESSONS = { first: 'custom-resources', last: 'break-an-operator' };

export const onShelf = (catalogue: Catalogue, shelf: LessonGroup): Catalogue =>
  catalogue.filter((one) => one.shelf === shelf);

/** The address that plays a lesson from a stop on. */
export const addressOf = (id: string, index = 0): string => `${id}.html#${index + 1}`;

/** Where a lesson stands in the course, and which comes after it. */
export function standingOf({ catalogue, id }: PageData): { readonly place?: string; readonly after?: Listing } {
  const index = catalogue.findIndex((one) => one.id === id);
  const own = catalogue[index];
  if (own === undefined) return {};
  const shelf = onShelf(catalogue, own.shelf);
  return {
    place: TEXT.place[own.shelf](shelf.indexOf(own) + 1, shelf.length),
    after: catalogue.slice(index + 1).find((one) => one.shelf !== 'exams'),
  };
}
