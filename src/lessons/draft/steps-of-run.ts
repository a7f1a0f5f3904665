/** Writes what somebody did at the keyboard as actions that need nobody there. */

import { load } from 'js-yaml';
import { type Fields, isFields } from '../../model/api/unvalidated.ts';
import { namespaceFlagOf } from '../../model/protocol/command-line.ts';
import { leavesNoTrace } from '../../model/protocol/ran-line.ts';
import type { Step } from '../../model/steps/steps.ts';
import { quoted, sh, withInput } from '../../model/text/shell-word.ts';
import type { Command, OtherAct } from './commands-of-run.ts';

/** An interrupted command gets as long as it had, within these limits. */
const LEAST_SECONDS = 5;
const MOST_SECONDS = 120;
/** They only concern the terminal's window. */
const POINTLESS = /^(clear|reset|history|help)$/;

/** In quotes, `~` would not stand for the home directory. */
const writing = (path: string, text: string): string =>
  withInput(path.startsWith('~/') ? sh`cat > ~/${path.slice(2)}` : sh`cat > ${path}`, text);

/** Ways to repeat a command, from the best to the last; none if it did nothing. */
export function waysOf(command: Command): Step[][] {
  const { line, input, edit, downloads, isInterrupted, host } = command;
  if (POINTLESS.test(line) || (host === undefined && /^(exit|logout)\b/.test(line))) return [];
  if (edit !== undefined) return edit.after === undefined ? [] : ofEdit(line, edit.path, edit.before, edit.after);
  const files = downloads.map(({ url, text }, i) => ({ url, text, name: `download-${i + 1}.yaml` }));
  const local = files.reduce((all, { url, name }) => all.replace(`-f ${url}`, `-f ${name}`), line);
  const written = files.map(({ name, text }) => writing(name, text));
  if (input.length > 0) {
    const session = [local, ...input].join('\n');
    return [session, `${session}\nexit`, `${session}\n\x04`].map((whole) => [...written, whole]);
  }
  const limited = [...written, withTimeout(local, command)];
  return isInterrupted || command.endedAt === undefined ? [limited] : [[...written, local], limited];
}

/** Nothing is lost if such a command ends early. */
const onlyWatches = ({ ran }: Command): boolean =>
  ran !== undefined && leavesNoTrace(ran) && ran.access.reads.includes('objects');

/** The same for a lesson's one terminal. A command that was still running at the next action must not delay that. */
export function waysBefore(command: Command, nextAt = Infinity): Step[][] {
  const { line, input, edit, downloads, endedAt = Infinity } = command;
  const ways = waysOf(command);
  if (endedAt <= nextAt + 1_000 || edit || input.length > 0 || downloads.length > 0 || ways.length === 0) return ways;
  if (onlyWatches(command)) return [[withTimeout(line, { ...command, endedAt: nextAt })]];
  const spareMs = command.isInterrupted ? 0 : 1000 * MOST_SECONDS;
  return [[`${withTimeout(line, { ...command, endedAt: endedAt + spareMs })} &`], ...ways];
}

/** A command that was still at work when the run ended gets the time to finish. */
export function waysToFinish(command: Command): Step[][] {
  const { at, endedAt = at + 1000 * MOST_SECONDS } = command;
  return waysOf(onlyWatches(command) ? command : { ...command, endedAt });
}

function withTimeout(line: string, { at, endedAt = at }: Command): string {
  const seconds = Math.min(MOST_SECONDS, Math.max(LEAST_SECONDS, Math.ceil((endedAt - at) / 1000)));
  const isSimple = !/[|&;<>()\n]|^(\w+=|k )/.test(line);
  return `timeout ${seconds} ${isSimple ? line : `bash -c ${quoted(line)}`}`;
}

/** `kubectl edit` becomes a patch with the changes, and any other editor writes its file. */
function ofEdit(line: string, path: string, before: string, after: string): Step[][] {
  if (!/\b(kubectl|k)\b.* edit /.test(line)) return [[writing(path.replace('/home/user/', '~/'), after)]];
  try {
    const [old, now] = [load(before), load(after)] as [Fields, Fields];
    const { name, namespace } = old.metadata as { name: string; namespace?: string };
    const patch = JSON.stringify(mergePatchOf(old, now));
    const object = [String(old.kind).toLowerCase(), name, ...namespaceFlagOf(namespace)];
    return patch === '{}' ? [] : [[sh`kubectl patch ${object} --type=merge -p ${patch}`]];
  } catch {
    // What was saved is no YAML, so kubectl changed nothing.
    return [];
  }
}

function mergePatchOf(old: Fields, now: Fields): Fields {
  const changes = Object.keys({ ...old, ...now }).flatMap((key) => {
    const [was, is = null] = [old[key], now[key]];
    if (JSON.stringify(was ?? null) === JSON.stringify(is)) return [];
    return [[key, isFields(was) && isFields(is) ? mergePatchOf(was, is) : is]];
  });
  return Object.fromEntries(changes);
}

export function stepOf({ act, healed }: OtherAct): Step {
  if (act.act === 'apply' && act.namespace === undefined) return { apply: act.text };
  if (act.act === 'saveFile' && act.from === undefined) return { write: { [act.path]: act.text } };
  if (act.act === 'inject') return { break: act.fault };
  if (act.act === 'ask') {
    // No text may contain this field, which a figure derives from the sender's name.
    const { fromWorkload: _, ...users } = act.users;
    return { users };
  }
  if (act.act === 'stopAsking' && act.name === undefined) return { users: 'stop' };
  return act.act === 'heal' && (healed || act.id === undefined) ? { heal: healed ?? 'all' } : { act };
}
