import { createImmerStore } from '../kit/immer-store.ts';
import { perSession } from './per-session.ts';

/** What links the editor and the picture. */
interface Pointing {
  /** The keys of the objects that the editor points at. The picture outlines them. */
  readonly fromEditor: ReadonlySet<string>;
  /** The labels of the selector that the editor points at, as `app=web`. */
  readonly labels?: readonly string[];
  /** The key of the object that has the pointer or the keyboard's focus in the picture. */
  readonly fromPicture?: string;
  /** The node whose tile has the pointer or the keyboard's focus. */
  readonly lens?: string;
}

export const pointingStore = perSession(() => createImmerStore<Pointing>({ fromEditor: new Set() }));
