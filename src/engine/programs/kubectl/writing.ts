import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Call } from '../../api/client/messages.ts';
import { withLastApplied } from '../api-client/last-applied.ts';
import type { Run } from '../laptop/program.ts';
import { wrong } from './failure.ts';
import type { Kubectl } from './kubectl.ts';
import { nameOf, printerOf } from './print/printer.ts';
import { log } from './verbose.ts';

/** Whether a change is made, or only shown: as kubectl would ask for it, or as the server would make it. */
export type DryRun = 'none' | 'client' | 'server';

export function dryRunOf(kubectl: Kubectl): DryRun {
  const text = kubectl.flags.text('dry-run') || 'none';
  if (kubectl.flags.isOn('local')) return 'client';
  if (text === 'none' || text === 'client' || text === 'server') return text;
  if (text === 'unchanged') {
    log(
      kubectl.invocation,
      'W',
      'helpers.go:719',
      '--dry-run is deprecated and can be replaced with --dry-run=client.',
    );
    return 'client';
  }
  if (text !== 'true' && text !== 'false')
    throw wrong(`Invalid dry-run value (${text}). Must be "none", "server", or "client".`);
  const instead = text === 'true' ? 'client' : 'none';
  const advice = `is deprecated (boolean value) and can be replaced with --dry-run=${instead}.`;
  log(kubectl.invocation, 'W', 'helpers.go:734', `--dry-run=${text} ${advice}`);
  return instead;
}

/** Says what was done with an object: in words, or as `-o` asks. */
export function* reporterOf(kubectl: Kubectl, dryRun: DryRun): Run<(object: KubernetesObject, done: string) => void> {
  const print = yield* printerOf(kubectl);
  const suffix =
    dryRun === 'none' || !kubectl.flags.has('dry-run') ? '' : dryRun === 'client' ? ' (dry run)' : ' (server dry run)';
  return (object, done) => kubectl.out(print === undefined ? `${nameOf(object)} ${done}${suffix}\n` : print(object));
}

/** What a write says of itself. */
export function writeQuery({ flags, command }: Kubectl, dryRun: DryRun, manager?: string): NonNullable<Call['query']> {
  const validation = flags.text('validate');
  const fieldValidation =
    validation === '' || validation === 'true' || validation === 'strict'
      ? 'Strict'
      : validation === 'warn'
        ? 'Warn'
        : 'Ignore';
  return {
    fieldManager: flags.text('field-manager') || manager || `kubectl-${command.split(' ')[0]}`,
    fieldValidation,
    ...(dryRun === 'server' && { dryRun: 'All' }),
  };
}

/** With the annotation by which a later `apply` knows what was asked for, when `--save-config` wants it. */
export const saved = ({ flags }: Kubectl, object: KubernetesObject, namespace: string): KubernetesObject =>
  flags.isOn('save-config') ? withLastApplied(object, namespace) : object;
