/** Sorts a cluster's journal into the user's actions, and each action into the edits that an experiment can leave out. */
import type { KubernetesObject } from '../../../model/api/object.ts';
import type { FieldChange } from '../../../model/objects/differing-fields.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import type { Entry, Past } from '../../inputs/journal.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { Message } from '../../kernel/types.ts';
import { ranLinesIn } from '../ran-lines.ts';
import { chainOf } from '../why.ts';
import { type Command, commandsIn } from './commands.ts';
import { changesBetween, isRestart } from './fields.ts';

/** An entry of the journal, with the act that it follows from. */
export interface Step {
  readonly entry: Entry;
  /** The id of the act's message. */
  readonly act: number;
  /** The words of the command that made a write. */
  readonly command: readonly string[];
  /** The object that was written, as it was afterwards, or as it was last. */
  readonly object?: KubernetesObject;
  readonly edits: readonly Edit[];
  /** The typed command to which an input belongs, or that has made a write. */
  readonly typed?: Command | undefined;
}

/**
 * The smallest thing that an experiment leaves out. A `trigger` is a restart or the deletion of a pod: it replaces pods,
 * and so brings the harm of other changes to light. A `command` is all that a typed command has done past the API server.
 */
export interface Edit {
  readonly is: 'field' | 'creation' | 'deletion' | 'trigger' | 'fault' | 'command';
  readonly step: Step;
  /** The object's key, the fault's id, or the terminal's. */
  readonly of: string;
  readonly field?: FieldChange;
}

export function stepsIn(kernel: Kernel, { entries }: Past): Step[] {
  const deleted = new Map<string, KubernetesObject>();
  const commands = commandsIn(kernel, entries);
  const steps = entries.map((entry): Step => {
    const edits: Edit[] = [];
    if (entry.is !== 'write') {
      const typed = commands.get(entry.messageId);
      const step = { entry, act: entry.messageId, command: [], edits, typed };
      if (typed?.culprit && typed.first === entry) edits.push({ is: 'command', step, of: typed.first.act.terminal });
      if (entry.is === 'fault') edits.push({ is: 'fault', step, of: entry.id });
      return step;
    }
    const object = (entry.after ?? entry.before) as KubernetesObject;
    const root = chainOf(kernel, entry.messageId).chain.at(-1);
    const act = root?.from === 'user@outside' ? root.id : entry.messageId;
    const step = { entry, act, command: commandOf(kernel, root, entry.at), object, edits, typed: commands.get(act) };
    const of = keyIn(object);
    // An experiment can give an object the fields of a deleted one that had its name.
    const before = entry.before ?? deleted.get(of);
    if (entry.after === undefined) {
      deleted.set(of, object);
      edits.push({ is: isReplaced(object) ? 'trigger' : 'deletion', step, of });
    } else if (before === undefined) edits.push({ is: 'creation', step, of });
    else
      for (const field of changesBetween(before, entry.after))
        if (entry.before !== undefined || !isAllocated(field))
          edits.push({ is: isRestart(field) ? 'trigger' : 'field', step, of, field });
    return step;
  });
  return steps.map((step, i) => (isUndone(step, steps.slice(i + 1)) ? { ...step, edits: [] } : step));
}

const isReplaced = ({ metadata }: KubernetesObject): boolean =>
  metadata.ownerReferences?.some(({ controller }) => controller) === true;

/** The cluster fills these in, so they differ between an object and its successor whatever the user has written. */
const isAllocated = ({ path }: FieldChange): boolean =>
  path.some((step) => /^(clusterIPs?|nodePort|nodeName|volumeName|.*controller-uid|finalizers)$/.test(String(step)));

/** A deletion that a later creation has made up for. Leaving it out would leave that creation out too. */
function isUndone({ edits: [edit] }: Step, later: readonly Step[]): boolean {
  if (edit?.is !== 'deletion') return false;
  return later.some(({ entry }) => entry.is === 'write' && entry.after && keyIn(entry.after) === edit.of);
}

function commandOf(kernel: Kernel, root: Message | undefined, at: number): readonly string[] {
  const { terminal, text = '' } = (root?.body ?? {}) as { readonly terminal?: string; readonly text?: string };
  if (terminal === undefined) return text.split(' ');
  const ran = ranLinesIn(kernel, terminal).flatMap(({ commands }) => commands);
  return ran.findLast((one) => one.at <= at && verbIn(one.argv) > 0)?.argv ?? [];
}

const WRITING_VERB =
  /^(apply|create|replace|patch|edit|set|rollout|label|annotate|taint|(auto)?scale|expose|run|delete|drain|(un)?cordon|(un)?install|upgrade|rollback)$/;

const verbIn = (words: readonly string[]): number =>
  /^(kubectl|helm)$/.test(words[0] ?? '') ? words.findIndex((word) => WRITING_VERB.test(word)) : -1;

/** `kubectl set env`. The arguments are left out, because they name the harmless fields too. */
export function shortCommandOf({ command: words }: Step): string | undefined {
  const place = verbIn(words);
  const [verb = '', next = ''] = words.slice(place);
  if (place < 1) return undefined;
  const file = words[words.indexOf('-f') + 1] ?? '';
  if (/^(set|rollout)$/.test(verb)) return `${words[0]} ${verb} ${next}`;
  return `${words[0]} ${verb}${/^[\w./-]{1,30}\.(ya?ml|json)$/.test(file) ? ` -f ${file}` : ''}`;
}
