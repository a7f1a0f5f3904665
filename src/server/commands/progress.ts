/** The limit on a command's work, and the line that says how far it has come. */
import { type Allowance, beginJob, USUAL_LIMIT, type WorkLimitError } from '../../model/work.ts';

export interface LimitArguments {
  /** In millions of units. */
  readonly 'max-work'?: number;
}

/** A terminal has one line that changes. A log gets a new line each time, and so gets fewer. */
const TERMINAL_MS = 500;
const LOG_MS = 3_000;

export class Progress {
  readonly #limit: number | undefined;
  #shownAt = performance.now();
  #isShown = false;

  constructor({ 'max-work': millions }: LimitArguments = {}) {
    this.#limit = millions === undefined ? undefined : millions * 1e6;
  }

  /** For a job, which is named if the command has been silent for a while. */
  allowanceFor(job: string, usual = USUAL_LIMIT): Allowance {
    return {
      limit: this.#limit ?? usual,
      onProgress: (share) => this.#show(`${job} (${Math.floor(100 * share)}% of the work limit)`),
    };
  }

  /** For a job that usually stays far below its limit. It is named once, and the limit is mentioned only when it is near. */
  quietAllowanceFor(job: string): Allowance {
    const allowance = this.allowanceFor(job);
    let isNamed = false;
    const onProgress = (share: number): void => {
      if (share >= 0.8)
        this.#show(
          `${job} (${Math.floor(100 * share)}% of the work limit; it stops at 100% unless you raise --max-work)`,
        );
      else if (!isNamed) isNamed = this.#show(job);
    };
    return { ...allowance, onProgress };
  }

  /** Runs a job that waits. Throws a `WorkLimitError`. */
  async run<T>(name: string, job: () => Promise<T>, allowance = this.allowanceFor(name)): Promise<T> {
    const end = beginJob(allowance);
    try {
      return await job();
    } finally {
      this.clear();
      end();
    }
  }

  /** Call it before printing anything else. */
  clear(): void {
    if (this.#isShown) process.stderr.write('\r\x1b[K');
    this.#isShown = false;
    this.#shownAt = performance.now();
  }

  /** Says whether it was time for another line. */
  #show(line: string): boolean {
    const { isTTY, columns } = process.stderr;
    if (performance.now() < this.#shownAt + (isTTY ? TERMINAL_MS : LOG_MS)) return false;
    this.clear();
    this.#isShown = isTTY;
    process.stderr.write(isTTY ? line.slice(1 - (columns || 80)) : `${line}\n`);
    return true;
  }
}

export const whyTooLarge = ({ message }: WorkLimitError): string =>
  `This needs ${message}, which is the work limit. Use fewer pods, nodes or requests, and no endless loop. A command takes a higher limit with --max-work.`;
