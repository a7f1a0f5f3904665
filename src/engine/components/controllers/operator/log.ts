/**
 * What the process says in its log, and the problems that it reports.
 * @translate notes
 */
import { splitKey } from '../../../../model/objects/keys.ts';
import type { OperatorProblem } from '../../../../model/views/operator.ts';
import { errorOf } from '../../../api/client/log-lines.ts';
import type { Answer } from '../../../api/client/messages.ts';
import type { Operator } from './state.ts';

interface Line {
  readonly text: string;
  readonly line?: number | undefined;
  readonly parent?: string | undefined;
}

export function note(own: Operator, { text, line, parent }: Line, level: 'INFO' | 'ERROR' = 'INFO'): void {
  const where = `${parent ? `${named(parent)}: ` : ''}${line ? `controller.js:${line}: ` : ''}`;
  own.lines.push(...`{iso} ${level} ${where}${text}`.split('\n'));
}

export function report(own: Operator, problem: OperatorProblem): OperatorProblem {
  note(own, problem, 'ERROR');
  return problem;
}

/** `Deployment default/blog`. */
export function named(key: string): string {
  const { kind, namespace, name } = splitKey(key);
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`;
}

const ALL_VERBS = 'children are written by server-side apply, so they need list, watch, create, patch and delete';

/** Why a request has failed. `doing` is what it was for: `list websites`. */
export function problemOf(answer: Pick<Answer, 'status' | 'body' | 'error'>, doing: string): OperatorProblem {
  const message = errorOf(answer);
  const [, verb, resource = '', group = ''] =
    (answer.status === 403 && /cannot (\w+) resource "([^"]*)" in API group "([^"]*)"/.exec(message)) || [];
  /** @translate subjects */
  const failure = `cannot ${doing}: ${message}`;
  if (verb === undefined) return { cause: 'request', text: failure };
  const rule = `apiGroups: ["${group}"], resources: [${resource}], verbs: [${verb}]`;
  const others = /^(create|patch)$/.test(verb) && !resource.includes('/') ? ` (${ALL_VERBS})` : '';
  return {
    cause: 'permission',
    text: `missing permission (${rule}): ${message}${others}`,
    denied: { verb, resource, group },
  };
}
