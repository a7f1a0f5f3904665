/** What a page asks of the service worker. `language` is the page's. */
export type OfflineRequest =
  /** The addresses of files that the page has loaded, perhaps before the service worker was there. */
  | {
      readonly keep: 'used';
      readonly language: string;
      readonly addresses: readonly string[];
      /** What to say of a page that is not in the copy. */
      readonly words?: NotKeptWords;
    }
  /** The answers go to the message's port: `working` at once, and later one of the others. */
  | { readonly keep: 'whole'; readonly language: string };

/** `tag` is that of their language. */
export type NotKeptWords = Readonly<Record<'title' | 'text' | 'retry' | 'home' | 'tag', string>>;

export type OfflineAnswer = 'working' | 'already' | 'ready' | 'failed';

/**
 * The engine's worker loads scripts that its page does not see. When a page posts `ask` in this channel, the worker posts
 * their addresses, and goes on doing so.
 */
export const LOADED_CHANNEL = 'orrery-loaded';
