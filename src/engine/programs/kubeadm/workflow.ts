/** Commands that consist of phases. Source: cmd/kubeadm/app/cmd/phases/workflow/runner.go */
import { StartError } from '../../os/node/flags.ts';
import type { Session, Work } from './session.ts';

// biome-ignore lint/suspicious/noConfusingVoidType: What does not have to wait is an ordinary function.
type Outcome = Work | void;

export interface Command {
  /** In the form that `Flags` reads. */
  readonly flags: string;
  /** How many operands it takes at most. */
  readonly operands?: number;
  /** The kinds of documents that it reads in the file of `--config`. */
  readonly reads?: readonly string[];
  run(session: Session): Outcome;
}

export interface Phase<Data> {
  /** With a slash between a group and its member, as `--skip-phases` takes it. */
  readonly name: string;
  /** What it takes when it is run by itself. A phase without flags is hidden, and has no command. */
  readonly flags?: string;
  run(session: Session, data: Data): Outcome;
}

export interface Workflow<Data> extends Omit<Command, 'run'> {
  readonly phases: readonly Phase<Data>[];
  /** The flags of `phase GROUP all`, where they are not those of the group's members together. */
  readonly groupFlags?: Readonly<Record<string, string>>;
  /** What the phases share. */
  prepare(session: Session): Data;
  /** Runs before the first phase, and cannot be skipped. */
  check?(session: Session, data: Data): Work;
  /** After the last phase, unless only one was asked for. */
  finish?(session: Session, data: Data): void;
}

const groupOf = ({ name }: Phase<never>): string => name.replace(/\/.*/, '');

/** The command itself, and one for each of its phases and for each group of phases. */
export function commandsOf<Data>(name: string, workflow: Workflow<Data>): Record<string, Command> {
  const { phases, operands, reads } = workflow;
  const commands: Record<string, Command> = {
    [name]: { flags: `${workflow.flags} skip-phases`, operands, reads, run: (session) => run(session, workflow) },
  };
  const add = (words: string, members: readonly Phase<Data>[]): void => {
    const flags = workflow.groupFlags?.[words.replace(/ all$/, '')] ?? members.map((member) => member.flags).join(' ');
    commands[`${name} phase ${words}`] = { flags, operands, reads, run: (session) => run(session, workflow, members) };
  };
  const visible = phases.filter(({ flags }) => flags !== undefined);
  for (const phase of visible) {
    const group = groupOf(phase);
    // Only etcd's group has no `all`.
    if (group !== phase.name && group !== 'etcd')
      add(
        `${group} all`,
        visible.filter((one) => groupOf(one) === group),
      );
    add(phase.name.replace('/', ' '), [phase]);
  }
  return commands;
}

function* run<Data>(session: Session, workflow: Workflow<Data>, chosen?: readonly Phase<Data>[]): Work {
  const skipped = session.flags.list('skip-phases');
  const names = workflow.phases.flatMap((phase) => [phase.name, groupOf(phase), `${groupOf(phase)}/all`]);
  const unknown = skipped.find((name) => !names.includes(name));
  if (unknown !== undefined) throw new StartError(`invalid phase name: ${unknown}`);
  const phases = (chosen ?? workflow.phases).filter(
    (phase) => !skipped.includes(phase.name) && !skipped.includes(groupOf(phase)),
  );
  session.plan = { isWhole: chosen === undefined, phases: phases.map(({ name }) => name) };
  const data = workflow.prepare(session);
  if (workflow.check) yield* workflow.check(session, data);
  for (const phase of phases) {
    try {
      const work = phase.run(session, data);
      if (work) yield* work;
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      throw new StartError(`error execution phase ${phase.name}: ${error.message}`);
    }
  }
  if (chosen === undefined) workflow.finish?.(session, data);
}
