import type { Status } from '../../../model/api/generated/types.ts';
import type { Run } from '../laptop/program.ts';

/** The end of a command: what it prints to standard error, and its exit code. */
export class Failure extends Error {
  constructor(
    message: string,
    readonly code: number = 1,
    /** What the server said, when it was the server that refused. */
    readonly status?: Status,
    /** How it reads as one of several errors. */
    readonly listed: string = message,
  ) {
    super(message);
  }

  get isNotFound(): boolean {
    return this.status?.reason === 'NotFound';
  }
}

/** What kubectl itself finds wrong. Among several errors it begins with `error:` only if `message` does. */
export const wrong = (message: string): Failure =>
  new Failure(message.startsWith('error: ') ? message : `error: ${message}`, 1, undefined, message);

/**
 * A refusal of the server as kubectl prints it. `while` is what was done with which file: `creating "web.yaml"`.
 * Source: staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go (checkErr)
 */
export function refusalOf(status: Status, doing?: string): Failure {
  const { reason, message = '', details } = status;
  const told = doing === undefined ? message : `error when ${doing}: ${message}`;
  if (reason === 'Invalid')
    return new Failure(invalid(told, details), 1, status, `Error from server (Invalid): ${told}`);
  if (reason === 'Unauthorized') return new Failure(`error: You must be logged in to the server (${told})`, 1, status);
  return new Failure(`Error from server${reason ? ` (${reason})` : ''}: ${told}`, 1, status);
}

function invalid(message: string, details: Status['details']): string {
  if (details === undefined) return `The request is invalid${message && `: ${message}`}`;
  const { kind = '', name = '', causes = [] } = details;
  const about = kind || name ? `The ${kind} ${JSON.stringify(name)} is invalid` : 'The request is invalid';
  const lines = [...new Set(causes.map((cause) => `${cause.field ?? ''}: ${cause.message}`))];
  if (lines.length === 0) return kind || name || !message ? about : `${about}: ${message}`;
  return lines.length === 1 ? `${about}: ${lines[0]}` : [`${about}: `, ...lines.map((line) => `* ${line}`)].join('\n');
}

/** Several failures as one; undefined when there is none. */
export function joined(failures: readonly Failure[]): Failure | undefined {
  const [first] = failures;
  if (failures.length < 2) return first;
  return new Failure(failures.map(({ listed }) => listed).join('\n'));
}

/** Ends the command if anything has failed. */
export function throwAll(failures: readonly Failure[]): void {
  const failure = joined(failures);
  if (failure !== undefined) throw failure;
}

/**
 * Works on each object in turn, whatever becomes of the others, and then fails with all errors in their order.
 * Source: staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go (ContinueOnErrorVisitor)
 */
export function* visitAll<One>(entries: readonly (One | Failure)[], visit: (one: One) => Run<void>): Run<void> {
  const failures: Failure[] = [];
  for (const entry of entries) {
    try {
      if (entry instanceof Failure) throw entry;
      yield* visit(entry);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures.push(error);
    }
  }
  throwAll(failures);
}

export const failuresIn = (entries: readonly unknown[]): Failure[] => entries.filter((one) => one instanceof Failure);

export const withoutFailures = <One>(entries: readonly (One | Failure)[]): One[] =>
  entries.filter((one): one is One => !(one instanceof Failure));
