// @module-tag slow

import { expect, it } from 'vitest';
import recorded from '../../testdata/golden/flags-v1.36.json';
import { typist } from '../../testing/typist.ts';
import { GLOBAL_FLAGS } from './arguments.ts';
import { COMMANDS } from './commands.ts';

const wordsOf = (flags: string): string[] => [...new Set(flags.match(/\S+/g))].sort();
const REAL = Object.entries(recorded.kubeadm);
/** In the model, the name of a certificate is an operand. */
const ownName = (name: string): string => name.replace(/^(certs renew) .*/, '$1');

it('has the commands, phases and flags of the real kubeadm', () => {
  // The real help hides these deprecated flags.
  const shown = (flags: string): string[] => wordsOf(flags).filter((flag) => !flag.endsWith('-extra-args'));
  const own = Object.entries(COMMANDS).map(([name, { flags }]) => [name, shown(flags)]);
  expect(Object.fromEntries(own)).toEqual(
    Object.fromEntries(REAL.map(([name, flags]) => [ownName(name), wordsOf(flags)])),
  );
  expect(wordsOf(GLOBAL_FLAGS.replace('v#', 'v'))).toEqual(expect.arrayContaining(wordsOf(recorded.kubeadmGlobal)));
});

const { cluster, run } = typist({ version: '1.36', workers: 0 });
const TOKEN = 'abcdef.0123456789abcdef';
const KEY = 'ab'.repeat(32);
cluster.changeMachines({ do: 'addBare' });
run('ssh kind-control-plane');
run(`kubeadm token create ${TOKEN}; kubeadm config print init-defaults > /root/a.yaml`);
run(`kubeadm init phase upload-certs --upload-certs --certificate-key ${KEY}`);

/** What a command needs in order to succeed. */
const ARGUMENTS: Readonly<Record<string, string>> = {
  'config validate': '--config /root/a.yaml',
  join: `kind-control-plane:6443 --control-plane --certificate-key ${KEY} --token ${TOKEN} --discovery-token-unsafe-skip-ca-verification`,
  'kubeconfig user': '--client-name ada',
  'token create': 'ghijkl.0123456789abcdef',
  'token delete': TOKEN,
  'upgrade apply': 'v1.36.2',
  'upgrade diff': 'v1.36.2',
  'upgrade plan': 'v1.37.0',
};

/** The output of a command, as a dry run if it has one, without what is random. */
function outputOf(name: string, more = ''): string {
  const dry = COMMANDS[name]?.flags.includes('dry-run') ? '--dry-run' : '';
  const host = name === 'join' ? 'ssh kind-worker ' : '';
  return run(`${host}kubeadm ${name} ${ARGUMENTS[name] ?? ''} ${dry} ${more} 2>&1`).replace(
    /\b\w{6}\.\w{16}\b|[\w+/=]{64,}/g,
    '',
  );
}

it('every flag of the other commands than init changes the output, is refused or is announced', () => {
  const samples: Record<string, string[]> = { '?': ['true', 'false'], '#': ['7'], '~': ['7h'] };
  const commands = REAL.filter(([name]) => !/^init| phase |^certs renew (?!apiserver$)/.test(name));
  const unseen = commands.flatMap(([name, flags]) => {
    const plain = outputOf(name);
    if (plain.includes('this command is not modelled')) return [];
    expect(plain, name).not.toMatch(/^error:/m);
    expect(outputOf(name), name).toBe(plain);
    const isUnseen = (flag: string): boolean =>
      (samples[flag.slice(-1)] ?? ['x']).every(
        (value) => outputOf(name, `--${flag.replace(/[?#~]$/, '')}=${value}`) === plain,
      );
    const found = wordsOf(flags).filter((flag) => flag !== 'dry-run?' && isUnseen(flag));
    return found.length > 0 ? `${name}: ${found.join(' ')}` : [];
  });
  // These act only on a question, a failed check, an old file or etcd, or on the content of a certificate or a token.
  expect(unseen).toMatchInlineSnapshot(`
    [
      "config validate: allow-deprecated-api?",
      "join: ignore-preflight-errors",
      "kubeconfig user: org validity-period~",
      "reset: force?",
      "token create: description ttl~",
      "upgrade apply: certificate-renewal? etcd-upgrade? force? ignore-preflight-errors yes?",
      "upgrade node: certificate-renewal? etcd-upgrade? ignore-preflight-errors",
      "upgrade plan: ignore-preflight-errors",
    ]
  `);
});

it('every phase of the other commands than init says what it does, unless it has nothing to do', () => {
  const phases = REAL.map(([name]) => name).filter((name) => /^(?!init).* phase /.test(name) && !name.endsWith(' all'));
  const unseen = phases.filter((name) => {
    const [command = '', phase = ''] = name.split(' phase ');
    return outputOf(command, `--skip-phases ${phase.replace(' ', '/')}`) === outputOf(command);
  });
  expect(unseen).toMatchInlineSnapshot(`
    [
      "reset phase preflight",
      "upgrade apply phase bootstrap-token",
      "upgrade apply phase post-upgrade",
      "upgrade apply phase upload-config kubelet",
      "upgrade node phase post-upgrade",
    ]
  `);
});
