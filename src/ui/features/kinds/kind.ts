import type { ReactNode } from 'react';

type PanelSection = (props: { /** The object's key. */ readonly of: string }) => ReactNode;

/** What the page knows of one kind of object. */
export interface KindPage {
  /** What it is, in a sentence or two. */
  readonly about: string;
  /** What the inspector shows of this kind only: below the sentence, and after the story of how it came about. */
  readonly Body?: PanelSection;
  readonly More?: PanelSection;
  /** Its status, beside its name. */
  readonly Badge?: PanelSection;
}
