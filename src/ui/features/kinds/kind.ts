import type { ReactNode } from 'react';
import type { KubernetesObject } from '../../../model/api/object.ts';

export interface SectionProps<T = KubernetesObject> {
  /** The object's key. */
  readonly of: string;
  readonly object: T;
}

/** What the page knows of one kind of object. Its sections are shown only while the object exists. */
export interface KindPage {
  /** What it is, in a sentence or two. */
  readonly about: string;
  /** What the inspector shows of this kind only: below the sentence, and after the story of how it came about. */
  Body?(props: SectionProps): ReactNode;
  More?(props: SectionProps): ReactNode;
  /** Its status, beside its name. */
  Badge?(props: SectionProps): ReactNode;
}
