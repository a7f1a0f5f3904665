import type { StoryEvent } from '../../model/channel/source.ts';
import type { BranchView } from '../../model/protocol/playback.ts';
import { beatsUntil, type Kept, type Story } from '../../model/protocol/story.ts';

/** A story, and the virtual time at which it begins. */
export interface KnownStory extends Story {
  readonly since: number;
  readonly keeps?: Kept | undefined;
}

/** Stories of a run by branch, in the order of time. Whatever is done in the middle of one ends it, and begins another. */
export class ToldStories {
  readonly #byBranch = new Map<number, readonly KnownStory[]>();
  /** Of which run. */
  run = -1;

  of(branch: number): readonly KnownStory[] {
    return this.#byBranch.get(branch) ?? [];
  }

  hear({ run, branch, id, telling, since, keeps, first, beats, isWhole }: StoryEvent): void {
    if (run !== this.run) {
      this.run = run;
      this.#byBranch.clear();
    }
    const known = this.of(branch);
    const same = known.find((story) => story.id === id);
    const story = { id, telling, since, keeps, isWhole, beats: [...(same?.beats.slice(0, first) ?? []), ...beats] };
    const before = known.filter((one) => one.since < since).map((one) => endedAt(one, since));
    this.#byBranch.set(branch, [...before, story, ...known.filter((one) => one.since > since)]);
  }

  /** A branch that is new has the past of the one that it left; one that is gone needs none. */
  know(branches: readonly BranchView[]): void {
    for (const { id, parent, forkedAt } of branches) {
      if (parent === undefined || this.#byBranch.has(id)) continue;
      const past = this.of(parent).filter(({ since }) => since < forkedAt);
      this.#byBranch.set(
        id,
        past.map((story) => endedAt(story, forkedAt)),
      );
    }
    const known = new Set(branches.map(({ id }) => id));
    for (const id of this.#byBranch.keys()) if (!known.has(id)) this.#byBranch.delete(id);
  }
}

/** The stories whose steps a story keeps, because nothing but reads lies between them and it. */
export function keptBy(story: KnownStory, stories: readonly KnownStory[]): readonly KnownStory[] {
  if (!story.keeps) return [];
  const before = stories.filter(({ since }) => since < story.since);
  const first = before.findLastIndex(({ keeps }) => !keeps);
  return before.slice(Math.max(0, first)).filter(({ keeps, beats }) => !keeps || beats.length > 0);
}

/** What would have come later in a story did not come. */
function endedAt(story: KnownStory, at: number): KnownStory {
  const beats = beatsUntil(story.beats, at);
  return beats.length === story.beats.length ? story : { ...story, beats };
}
