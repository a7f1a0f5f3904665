import type { Choice, Position } from '../../engine/cluster.ts';
import type { BranchView } from '../../model/protocol/playback.ts';
import type { BranchPlace } from '../../model/runs/run.ts';
import { type Branch, nameOf, upTo } from './branch.ts';

/** Where a new branch leaves the current one. */
export interface Fork {
  readonly title: string;
  readonly at: Position;
  /** How many inputs it takes along. */
  readonly entered: number;
  readonly lastChoice: Choice | undefined;
}

/** The branches of a run, and which of them is shown. It knows no cluster. */
export class BranchTree {
  /** Always the same array, in the order of the ids. */
  readonly all: Branch[];
  current: Branch;
  /** Grows when there is something new to say of branches and their checkpoints. */
  changes = 0;
  private nextId = 2;

  constructor(first: Omit<Branch, 'id' | 'name'>) {
    this.current = { id: 1, name: 'main', ...first };
    this.all = [this.current];
  }

  get(id: number): Branch | undefined {
    return this.all.find((known) => known.id === id);
  }

  /** Adds a branch that is the current one up to there. It does not become the current one. */
  fork({ title, at, entered, lastChoice }: Fork): Branch {
    const parent = this.current;
    const branch: Branch = {
      id: this.nextId++,
      name: nameOf(title, this.all),
      parent: parent.id,
      forkedAt: at.at,
      ...upTo(parent, at, entered),
      lastChoice,
      savedChoices: parent.savedChoices,
      hasGaps: parent.hasGaps,
    };
    this.all.push(branch);
    this.changes++;
    return branch;
  }

  /** Gives a function that drops the branches which begin from now on, and what the current one gains. */
  undoing(): () => void {
    const { current, nextId } = this;
    const { end, lastChoice } = current;
    const inputs = current.inputs.length;
    return () => {
      this.replaceAll(this.all.filter(({ id }) => id < nextId));
      this.nextId = nextId;
      this.current = Object.assign(current, upTo(current, end, inputs), { lastChoice });
    };
  }

  /** Puts the shown branch of a loaded run back among its others. Branches that the replay has begun are among those. */
  addLoaded(shown: BranchPlace, others: readonly Branch[]): void {
    Object.assign(this.current, shown);
    this.replaceAll([this.current, ...others].sort((a, b) => a.id - b.id));
    this.nextId = (this.all.at(-1) as Branch).id + 1;
  }

  rename(id: number, name: string): void {
    const branch = this.get(id);
    if (branch === undefined || name.trim() === '') return;
    branch.name = name.trim().slice(0, 60);
    this.changes++;
  }

  /** Lets go of a branch that is not shown. What left it stays where it is. */
  remove(id: number): void {
    const gone = this.get(id);
    if (gone === undefined || gone === this.current) return;
    this.replaceAll(this.all.filter((branch) => branch !== gone));
    const stays = new Set(this.all.flatMap(({ inputs }) => inputs));
    for (const entered of gone.inputs) {
      if (!stays.has(entered))
        entered.reply?.({ error: { message: 'its branch was deleted before there was an answer' } });
    }
  }

  /** Nothing of the run goes on: who still waits for an outcome waits no longer. */
  close(): void {
    for (const entered of this.all.flatMap(({ inputs }) => inputs)) {
      entered.reply?.({});
      entered.reply = undefined;
    }
  }

  view(): BranchView[] {
    return this.all.map(({ id, name, parent, forkedAt, end, inputs }) => {
      const acts = inputs.filter((input) => input.at >= forkedAt || parent === undefined).length;
      return { id, name, forkedAt, end: end.at, acts, ...(parent !== undefined && { parent }) };
    });
  }

  private replaceAll(branches: readonly Branch[]): void {
    this.all.splice(0, this.all.length, ...branches);
    this.changes++;
  }
}
