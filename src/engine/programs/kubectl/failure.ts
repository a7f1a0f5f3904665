import type { Status } from '../../../model/api/generated/types.ts';

/** The end of a command: what it prints to standard error, and its exit code. */
export class Failure extends Error {
  constructor(
    message: string,
    readonly code: number = 1,
    /** What the server said, when it was the server that refused. */
    readonly status?: Status,
  ) {
    super(message);
  }

  get isNotFound(): boolean {
    return this.status?.reason === 'NotFound';
  }
}

/** What kubectl itself finds wrong. */
export const wrong = (message: string): Failure =>
  new Failure(message.startsWith('error: ') ? message : `error: ${message}`);

/**
 * A refusal of the server as kubectl prints it. `while` is what was done with which file: `creating "web.yaml"`.
 * Source: staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go (checkErr)
 */
export function refusalOf(status: Status, doing?: string): Failure {
  const { reason, message = '', details } = status;
  const told = doing === undefined ? message : `error when ${doing}: ${message}`;
  if (reason === 'Invalid') return new Failure(invalid(told, details), 1, status);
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
  // Of several, none begins with "error:".
  return new Failure(failures.map(({ message }) => message.replace(/^error: /, '')).join('\n'));
}
