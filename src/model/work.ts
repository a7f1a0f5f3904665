/**
 * Counts work, so that a command can refuse a job that is too large. The count is the same on every computer, which
 * seconds would not be. It spans all clusters of a job. Within a cluster only Helm reads it, for its own work.
 */

/** What each thing costs, in units of about a microsecond of CPU time. They are binary fractions, so sums are exact. */
const COSTS = {
  /** Delivering a message. */
  message: 70,
  /** Delivering one that repeats, such as a lease's renewal. */
  heartbeat: 12,
  /** A step of the users' requests. */
  request: 80,
  /** Looking at an object in a list. */
  listed: 4,
  /** Answering a program on the laptop with an object, and printing that. */
  served: 150,
  /** Drawing a scene. */
  scene: 1_000,
  /** Drawing a pod or a node in it. */
  drawn: 15,
  /** Keeping a process in a moment of its cluster. */
  kept: 50,
  /** Letting a shell script go on. */
  slice: 200,
  /** An instruction of a shell script. */
  instruction: 4,
  /** A step of a Go template. */
  template: 0.5,
  /** A character that a program reads from a file or writes. */
  io: 1 / 8,
  /** A character that it parses or converts. */
  character: 1 / 8,
  /** A file or a YAML document that Helm reads. */
  document: 100,
  /** A word or a bracket of YAML or of a template that is parsed. */
  token: 2,
} as const;

/** Between five and ten seconds. */
export const USUAL_LIMIT = 8_000_000;
const PROGRESS_EVERY = 50_000;

export interface Allowance {
  readonly limit: number;
  /** A program in a restored cluster is replayed without its reading and writing, so its own limit cannot count them. */
  readonly ignoresIo?: boolean;
  /** Hears now and then which share of the limit is used. */
  readonly onProgress?: (share: number) => void;
}

export class WorkLimitError extends Error {
  override name = 'WorkLimitError';

  constructor(readonly limit: number) {
    super(`more than ${limit / 1e6} million units of work`);
  }
}

interface Job extends Allowance {
  readonly start: number;
  /** How much it had used when it was last checked. */
  checkedAt: number;
  error?: WorkLimitError;
}

let done = 0;
/** The part of it that is reading and writing. */
let io = 0;
/** The jobs that are running, each inside the one before it. */
const jobs: Job[] = [];
let nextCheck = Number.POSITIVE_INFINITY;

export function addWork(kind: keyof typeof COSTS, count = 1): void {
  done += COSTS[kind] * count;
  if (kind === 'io') io += COSTS.io * count;
}

/** All work so far that counts for an allowance. */
export const workDone = ({ ignoresIo }: Partial<Allowance> = {}): number => (ignoresIo ? done - io : done);

/** The same, at a place where a job may end. */
export function spendWork(kind: keyof typeof COSTS, count = 1): void {
  addWork(kind, count);
  if (done > nextCheck) check();
}

/** Call it before the text is parsed, so that one that is too long never is. */
export function spendOnParsing(text: string, tokens: RegExp): void {
  let count = 0;
  for (tokens.lastIndex = 0; tokens.test(text); ) count++;
  addWork('character', text.length);
  spendWork('token', count);
}

function check(): void {
  for (const job of jobs) {
    const used = workDone(job) - job.start;
    if (used > job.limit) job.error ??= new WorkLimitError(job.limit);
    if (job.error) throw job.error;
    job.checkedAt = used;
    job.onProgress?.(used / job.limit);
  }
  planCheck();
}

function planCheck(): void {
  const leftOf = (job: Job): number => job.start + Math.min(job.limit, job.checkedAt + PROGRESS_EVERY) - workDone(job);
  nextCheck = done + Math.min(...jobs.map(leftOf));
}

/** The result of a job, and a function that counts its work again. So a cache saves time, but changes no count. */
export function withCost<T>(job: () => T): { readonly result: T; countAgain(): void } {
  const before = done;
  const result = job();
  const cost = done - before;
  return {
    result,
    countAgain() {
      done += cost;
    },
  };
}

/** Does a job whose work counts for none of the jobs around it. */
export function withoutCost<T>(job: () => T): T {
  const doneBefore = done;
  const ioBefore = io;
  const paused = jobs.splice(0);
  try {
    return job();
  } finally {
    done = doneBefore;
    io = ioBefore;
    jobs.push(...paused);
    planCheck();
  }
}

/**
 * Throws a `WorkLimitError` if the job needs more than is allowed. Its clusters may then be in the middle of a step, and
 * are of no more use.
 */
export function withinLimit<T>(allowance: Allowance, job: () => T): T {
  const end = beginJob(allowance);
  try {
    return job();
  } finally {
    end();
  }
}

/**
 * For a job that waits; nothing else may run in its thread meanwhile. Call the result at its end. That throws the error
 * again, because the job may have caught it.
 */
export function beginJob(allowance: Allowance): () => void {
  const job: Job = { ...allowance, start: workDone(allowance), checkedAt: 0 };
  jobs.push(job);
  planCheck();
  return () => {
    jobs.splice(jobs.indexOf(job), 1);
    planCheck();
    if (job.error) throw job.error;
  };
}
