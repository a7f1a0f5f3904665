import type { Access } from './access.ts';

/** A command line that was typed at a terminal, with what the shell has made of it. */
export interface RanLine {
  readonly text: string;
  /** How many characters the terminal had shown before the line, and before its output. */
  readonly typedFrom: number;
  readonly outputFrom: number;
  /** The latest ones, in the order in which they began. Aliases and functions are not among them, only what they ran. */
  readonly commands: readonly RanCommand[];
  /** What it has read and changed so far, with its scripts and jobs. */
  readonly access: Access;
  /** How many of its commands in containers have not said what they did there, because they have not ended. */
  readonly openSessions?: number;
}

export interface RanCommand {
  /** Its words, after the shell has expanded them. */
  readonly argv: readonly string[];
  /** The name of the shell that runs it, because jobs have their own. */
  readonly shell: string;
  readonly at: number;
  /** Absent while it runs, and after Ctrl-C. */
  readonly status?: number;
  /** The end of what it has written to standard error, wherever that was sent. */
  readonly errors: string;
  /** It has only started a script, whose commands follow. */
  readonly isScript?: true;
  /** It has changed the cluster for good, and not only in order to look at it. */
  readonly isChange?: true;
}

/** False only if the line is known to have changed nothing. A request that was refused is not a change. */
export const hasWritten = ({ access, openSessions = 0 }: RanLine): boolean =>
  access.writes.length > 0 || openSessions > 0;

/** It has changed the cluster by another way than an API object: on a node, in etcd, in a container or through an app. */
export const hasWrittenPastApi = ({ access, openSessions = 0 }: RanLine): boolean =>
  openSessions > 0 || access.writes.some((place) => /^(machines|etcd|containers|apps)$/.test(place));

/** Its result is a change in the cluster. A line that calls an app is run for the answer, whatever else it does. */
export const isRunForChange = ({ access: { reads, writes } }: RanLine): boolean =>
  !reads.includes('apps') && writes.some((place) => /^(objects|machines|etcd|containers)$/.test(place));

/** Whether a run would be the same without the line. Even a `GET` makes an app work and log. */
export const leavesNoTrace = (line: RanLine): boolean => !hasWritten(line) && !line.access.reads.includes('apps');

/** What the page needs to know of a line to show its output. */
export interface LineSummary {
  readonly hasWritten: boolean;
  /** The lines of standard error of those commands that have not succeeded. */
  readonly errors: readonly string[];
}

export const summaryOf = (line: RanLine): LineSummary => ({
  hasWritten: hasWritten(line),
  errors: line.commands.flatMap(({ status, errors }) => (status === 0 ? [] : errors.split('\n').filter(Boolean))),
});
