import type { Act } from '../protocol/act.ts';
import type { TextMistake } from '../text/mistake.ts';

/** What is wrong with a run that somebody gave us, as a sentence. */
export class RunError extends Error {
  override name = 'RunError';

  /** `mistake` is there if the text is not even JSON. */
  constructor(
    message: string,
    readonly mistake?: TextMistake,
  ) {
    super(message);
  }
}

/** The run has something that only a later version of Orrery writes. */
export class NewerRunError extends RunError {}

/** Checks an act that comes from outside; throws a `RunError` that says what is wrong below `where`. */
export function readAct(value: unknown, where: string): Act {
  const input = record(value, where);
  const must = (name: string, type: string): void => {
    if (typeof input[name] !== type) throw new RunError(`${where}.${name}: not a ${type}`);
  };
  switch (input.act) {
    case 'apply':
      must('text', 'string');
      if (input.line !== undefined) must('line', 'string');
      if (input.path !== undefined) must('path', 'string');
      break;
    case 'saveFile':
      must('path', 'string');
      must('text', 'string');
      if (input.from !== undefined) must('from', 'string');
      break;
    case 'delete':
    case 'evict':
      checkRef(input.ref, `${where}.ref`);
      break;
    case 'scale':
      checkRef(input.ref, `${where}.ref`);
      must('replicas', 'number');
      break;
    case 'patch':
      checkRef(input.ref, `${where}.ref`);
      must('type', 'string');
      must('patch', 'object');
      must('line', 'string');
      break;
    case 'cordon':
      must('node', 'string');
      must('unschedulable', 'boolean');
      break;
    case 'drain':
      must('node', 'string');
      for (const [i, pod] of list(input.pods, `${where}.pods`).entries()) checkRef(pod, `${where}.pods[${i}]`);
      break;
    case 'etcd':
    case 'machine':
      if (typeof record(input.command, `${where}.command`).do !== 'string')
        throw new RunError(`${where}.command.do: not a string`);
      break;
    case 'type':
      must('terminal', 'string');
      must('text', 'string');
      if (input.inherits !== undefined) must('inherits', 'string');
      break;
    case 'download':
      must('terminal', 'string');
      must('status', 'number');
      must('text', 'string');
      break;
    case 'copyFiles':
      must('terminal', 'string');
      checkTexts(input.files, `${where}.files`, Object.keys(record(input.files, `${where}.files`)));
      break;
    case 'leaveEditor':
      must('terminal', 'string');
      if (input.text !== undefined) must('text', 'string');
      break;
    case 'request':
      checkTexts(input.request, `${where}.request`, ['method', 'path']);
      break;
    case 'stream':
      must('call', 'number');
      if (input.text !== undefined) must('text', 'string');
      break;
    case 'allowWebhooks':
      break;
    case 'answerWebhook':
      checkTexts(input.answer, `${where}.answer`, ['server', 'text']);
      break;
    case 'inject':
      if (typeof record(input.fault, `${where}.fault`).kind !== 'string')
        throw new RunError(`${where}.fault.kind: not a string`);
      break;
    case 'heal':
      if (input.id !== undefined) must('id', 'string');
      break;
    case 'ask':
      if (typeof record(input.users, `${where}.users`).to !== 'string')
        throw new RunError(`${where}.users.to: not a string`);
      break;
    case 'stopAsking':
      if (input.name !== undefined) must('name', 'string');
      break;
    default:
      if (typeof input.act === 'string')
        throw new NewerRunError(`${where}.act: there is no act ${JSON.stringify(input.act)}`);
      throw new RunError(`${where}.act: there is no act ${JSON.stringify(input.act) ?? 'of no name'}`);
  }
  return input as unknown as Act;
}

const checkRef = (value: unknown, where: string): void => checkTexts(value, where, ['kind', 'name']);

export function checkTexts(value: unknown, where: string, names: readonly string[]): void {
  const ref = record(value, where);
  for (const name of names) if (typeof ref[name] !== 'string') throw new RunError(`${where}.${name}: not a string`);
}

export function record(value: unknown, where: string): Record<string, unknown> {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new RunError(`${where}: not an object`);
  return value as Record<string, unknown>;
}

export function list(value: unknown, where: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new RunError(`${where}: not a list`);
  return value;
}
