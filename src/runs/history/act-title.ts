import type { Act } from '../../model/protocol/act.ts';

/** @translate subjects */
const CHANGES = {
  add: (what: string) => `add ${what}`,
  remove: (what: string) => `remove ${what}`,
  promote: (what: string) => `promote ${what}`,
  lead: (what: string) => `lead ${what}`,
};

/**
 * An act in a few words, for the name of a branch or a list of what was missed.
 * @translate subjects
 */
export function titleOf(input: Act): string {
  switch (input.act) {
    case 'apply':
      if (input.line !== undefined) return input.line.replace(/^kubectl /, '');
      return `apply ${input.title ?? /^\s*name:\s*["']?([\w.-]+)/m.exec(input.text)?.[1] ?? 'YAML'}`;
    case 'delete':
      return `delete ${input.ref.kind.toLowerCase()}/${input.ref.name}`;
    case 'scale':
      return `scale ${input.ref.name} to ${input.replicas}`;
    case 'evict':
      return `evict ${input.ref.name}`;
    case 'patch':
      return input.line.replace(/^kubectl /, '');
    case 'cordon':
      return input.unschedulable ? `cordon ${input.node}` : `uncordon ${input.node}`;
    case 'drain':
      return `drain ${input.node}`;
    case 'etcd':
      return CHANGES[input.command.do](input.command.member ? `etcd member ${input.command.member}` : 'etcd member');
    case 'machine':
      return (input.command.do === 'remove' ? CHANGES.remove : CHANGES.add)(input.command.name ?? 'a machine');
    case 'inject':
      return `${input.fault.kind} ${[input.fault.target ?? []].flat().join(', ')}`.trim();
    case 'request':
      return `${input.request.method} ${input.request.path}`;
    case 'stream':
      return input.text ?? 'end a session';
    case 'allowWebhooks':
      return 'allow local webhooks';
    case 'answerWebhook':
      return 'the answer of a webhook';
    case 'heal':
      return 'heal';
    case 'type':
      return input.text.trim().split('\n')[0] ?? '';
    case 'download':
      return 'download';
    case 'copyFiles':
      return 'copy files';
    case 'leaveEditor':
      return input.text === undefined ? 'leave the editor' : 'save and leave the editor';
    case 'ask':
      return `ask ${input.users.to}`;
    case 'stopAsking':
      return 'stop asking';
  }
}
