import type { SavedChoices } from '../../model/protocol/choices.ts';
import { checkTexts, list, NewerRunError, RunError, readAct, record } from '../../model/runs/read-act.ts';
import type { BranchPlace, Run, RunInput, SavedBranch } from '../../model/runs/run.ts';
import { MOST_WORKERS, tooManyWorkers } from '../../model/runs/sizes.ts';
import { messageOf } from '../../model/text/mistake.ts';
import { readJson } from '../../model/text/read-json.ts';
import { converted } from '../released/old-files.ts';
import { fromPayload, toPayload } from './payload.ts';

export { NewerRunError, RunError };

const RUN_FORMAT = 'orrery-run';
const RUN_VERSION = 2;
/** A file holds several of the longest manifests. */
export const MAX_FILE_CHARS = 64 * 1024 * 1024;
const MIB = 1024 * 1024;
/** Beyond this the ticks of virtual time are no longer exact. At the highest speed the page gets there in 100 days. */
const MAX_UNTIL_MS = 2 ** 43;
/** What a run from a stranger may ask of this machine. */
const MAX_MACHINES = MOST_WORKERS + 14;

/** Reads a saved run; throws a `RunError` that says what is wrong with it and where. */
export function readRun(text: string): Run {
  if (text.length > MAX_FILE_CHARS) throw new RunError(`the run is larger than ${MAX_FILE_CHARS / MIB} MiB`);
  const json = readJson(text);
  if ('mistake' in json) throw new RunError(`the run is not valid JSON: ${messageOf(json.mistake)}`, json.mistake);
  const run = record(json.value, 'the run');
  if (run.format !== RUN_FORMAT) throw new RunError('this is no run of Orrery: its "format" is not "orrery-run"');
  if (run.version !== RUN_VERSION) {
    const version = typeof run.version === 'number' ? String(run.version) : 'unknown';
    const Refusal = Number(run.version) > RUN_VERSION ? NewerRunError : RunError;
    throw new Refusal(`the run is of version ${version}; this page reads version ${RUN_VERSION}`);
  }
  const options = record(run.options, 'options');
  checkOptions(options);
  const { inputs: read, until: end } = readScript(run);
  return {
    format: RUN_FORMAT,
    version: RUN_VERSION,
    release: 2,
    name: readName(run.name),
    ...converted(run, options, read),
    until: end,
    ...(run.shown !== undefined && { shown: shownIn(run.shown, end.at) }),
    ...(typeof run.digest === 'string' && { digest: run.digest.slice(0, 64) }),
    ...(run.ending !== undefined && { ending: readEnding(run.ending) }),
    ...(run.choices !== undefined && { choices: readChoices(run.choices) }),
    ...(Number.isInteger(run.setUp) && { setUp: run.setUp as number }),
    ...(run.branches !== undefined && { branches: readBranches(run.branches, read) }),
  };
}

/** The inputs of a branch and its end. `where` begins the name of each field, and no input comes before `since`. */
function readScript(branch: Record<string, unknown>, where = '', since = 0): Pick<Run, 'inputs' | 'until'> {
  const given = list(branch.inputs, `${where}inputs`);
  const end = record(branch.until, `${where}until`);
  const inputs = given.map((input, i) => readInput(input, `${where}inputs[${i}]`));
  const until = position(end, `${where}until`);
  const last = inputs.reduce((before, { at }, i) => {
    if (at < before)
      throw new RunError(`${where}inputs[${i}].at: an input cannot come before the one that precedes it`);
    return at;
  }, since);
  if (last > until.at) throw new RunError(`${where}until.at: the run ends before its last input`);
  return { inputs, until };
}

function readBranches(value: unknown, shownInputs: readonly RunInput[]): Run['branches'] {
  const given = record(value, 'branches');
  const shown = readPlace(record(given.shown, 'branches.shown'), 'branches.shown');
  const inputsOf = new Map([[shown.id, shownInputs]]);
  const others = list(given.others, 'branches.others').map((other, i): SavedBranch => {
    const where = `branches.others[${i}]`;
    const branch = record(other, where);
    const place = readPlace(branch, where);
    if (inputsOf.has(place.id)) throw new RunError(`${where}.id: another branch has this number`);
    const shares = branch.shares as SavedBranch['shares'];
    const shared = shares === undefined ? [] : inputsOf.get(shares?.branch)?.slice(0, shares.inputs);
    if (shared === undefined || shared.length !== (shares?.inputs ?? 0))
      throw new RunError(`${where}.shares: no earlier branch has these inputs`);
    const script = readScript(branch, `${where}.`, shared.at(-1)?.at);
    inputsOf.set(place.id, [...shared, ...script.inputs]);
    const choices = readChoices(branch.choices ?? {});
    return { ...place, name: readName(branch.name), ...(shares && { shares }), ...script, choices };
  });
  return { shown, others };
}

function readPlace({ id, parent, forkedAt }: Record<string, unknown>, where: string): BranchPlace {
  if (!Number.isSafeInteger(id)) throw new RunError(`${where}.id: not a whole number`);
  if (typeof forkedAt !== 'number') throw new RunError(`${where}.forkedAt: not a time`);
  return { id: id as number, ...(typeof parent === 'number' && { parent }), forkedAt };
}

const readName = (name: unknown): string =>
  typeof name === 'string' && name.trim() !== '' ? name.slice(0, 60) : 'main';

function readEnding(value: unknown): Run['ending'] {
  checkTexts(value, 'ending', Object.keys(record(value, 'ending')));
  return value as Run['ending'];
}

function readChoices(value: unknown): SavedChoices {
  for (const [key, values] of Object.entries(record(value, 'choices'))) {
    const where = `choices[${JSON.stringify(key)}]`;
    for (const [index, chosen] of Object.entries(record(values, where)))
      if (!/^\d+$/.test(index) || typeof chosen !== 'string' || !/^[a-z0-9.-]{1,253}$/.test(chosen))
        throw new RunError(`${where}[${index}]: not a generated name or address`);
  }
  return value as SavedChoices;
}

function checkOptions(options: Record<string, unknown>): void {
  for (const name of ['seed', 'workers', 'controlPlanes', 'etcdMembers']) {
    const value = options[name];
    if (value !== undefined && !(Number.isInteger(value) && (value as number) >= 0))
      throw new RunError(`options.${name}: not a whole number`);
  }
  for (const name of ['zones', 'machines']) if (options[name] !== undefined) list(options[name], `options.${name}`);
  for (const [i, machine] of ((options.machines ?? []) as readonly unknown[]).entries()) {
    const { name, role } = record(machine, `options.machines[${i}]`);
    if (typeof name !== 'string' || typeof role !== 'string')
      throw new RunError(`options.machines[${i}]: no name or no role`);
  }
  const refusal = tooManyWorkers(options);
  if (refusal !== undefined) throw new RunError(refusal);
  const machines = Number(options.workers ?? 0) + ((options.machines as unknown[] | undefined)?.length ?? 0);
  const more = Number(options.controlPlanes ?? 0) + Number(options.etcdMembers ?? 0);
  if (machines + more > MAX_MACHINES) throw new RunError(`options: more than ${MAX_MACHINES} machines`);
}

function readInput(value: unknown, where: string): RunInput {
  const entered = record(value, where);
  const input = readAct(entered.input, `${where}.input`);
  const { refused, failed, joins } = entered;
  return {
    ...position(entered, where),
    input,
    ...(refused === true && { refused }),
    ...(failed === true && { failed }),
    ...(joins === true && { joins }),
  };
}

function position(value: Record<string, unknown>, where: string): { readonly at: number; readonly after: number } {
  const { at, after } = value;
  if (typeof at !== 'number' || !(at >= 0 && at <= MAX_UNTIL_MS))
    throw new RunError(`${where}.at: not a time between 0 and ${MAX_UNTIL_MS} ms`);
  if (!Number.isInteger(after) || (after as number) < 0) throw new RunError(`${where}.after: not a number of messages`);
  return { at, after: after as number };
}

function shownIn(at: unknown, end: number): number {
  if (typeof at !== 'number' || !(at >= 0 && at <= end))
    throw new RunError(`shown: not a time of the run, 0 to ${end}`);
  return at;
}

/** A run as the text of a file: indented, unless only the compact form can be opened again. */
export function writeRun(run: Run): string {
  const indented = JSON.stringify(run, null, 1);
  return indented.length > MAX_FILE_CHARS ? JSON.stringify(run) : indented;
}

/** The run as the payload of an address; throws when it is too long. */
export const runToPayload = (run: Run): Promise<string> => toPayload(JSON.stringify(run), 'run');

/** Reads what `runToPayload` made; throws for what is too long, cut off, damaged or of something else. */
export const runFromPayload = async (payload: string): Promise<Run> => readRun(await fromPayload(payload, 'run'));
