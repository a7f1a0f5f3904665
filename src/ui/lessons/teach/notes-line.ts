/** What a presenting page and its window with the notes say to each other, within one browser. */
import type { Asked } from './scene.ts';

export type Move = 'next' | 'previous' | 'beat' | 'result' | 'blank' | 'return';

/** What clickers send, and the keys beside them. */
export const MOVE_KEYS: Readonly<Record<string, Move>> = {
  PageDown: 'next',
  PageUp: 'previous',
  ArrowRight: 'beat',
  ArrowLeft: 'previous',
  End: 'result',
  Escape: 'return',
  b: 'blank',
  B: 'blank',
  '.': 'blank',
};

/** What only the teacher sees. */
export interface Notes {
  readonly title?: string;
  readonly isBlank: boolean;
  readonly isDetour?: boolean;
  readonly stops: readonly string[];
  readonly index: number;
  /** The minutes of the plan at which the stop begins and ends, and at which the lesson ends. */
  readonly plan?: readonly [from: number, to: number, all: number];
  readonly text?: string;
  /** What the next press leads to. */
  readonly coming?: string;
  /** With its right answer and its shares so far. */
  readonly question?: Asked;
  /** How the class is, in a sentence. */
  readonly room?: string;
}

/** The presenting page as it is drawn. */
export interface WallCopy {
  readonly width: number;
  readonly height: number;
  /** Of its root element, such as the theme. */
  readonly data: Readonly<DOMStringMap>;
  readonly sheets: readonly ({ readonly href: string } | { readonly text: string })[];
  readonly html: string;
}

export type ToNotes =
  | { readonly type: 'wall'; readonly wall: WallCopy }
  | { readonly type: 'notes'; readonly notes: Notes }
  | { readonly type: 'hello' | 'bye' };

export type FromNotes =
  | { readonly type: 'move'; readonly move: Move }
  | { readonly type: 'stop'; readonly index: number }
  | { readonly type: 'hello' | 'bye' };

/** Joins the line of that stage, and greets the other end; `close` takes leave, as leaving the page does. */
export function openNotesLine<Heard, Said>(
  stage: string,
  hear: (message: Heard) => void,
): { say(message: Said): void; close(): void } {
  const channel = new BroadcastChannel(`orrery-notes-${stage}`);
  const bye = (): void => channel.postMessage({ type: 'bye' });
  channel.onmessage = ({ data }) => hear(data);
  channel.postMessage({ type: 'hello' });
  addEventListener('pagehide', bye);
  return {
    say: (message) => channel.postMessage(message),
    close() {
      bye();
      removeEventListener('pagehide', bye);
      channel.close();
    },
  };
}
