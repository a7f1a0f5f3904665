import { Flags, ignoredLine, StartError } from '../../os/node/flags.ts';
import { versionIn } from '../../os/node/given-files.ts';
import { COREDNS_IMAGE, ETCD_IMAGE } from '../../os/node/manifests.ts';
import { Failure } from '../../os/shell/failure.ts';
import type { Io } from '../../os/shell/world.ts';
import type { TerminalWorld } from '../laptop/program.ts';
import { only } from '../node-tools/tool.ts';
import { checkExpiration, renewCommand } from './certs.ts';
import { init, initPhase } from './init.ts';
import { join, reset } from './join.ts';
import { userKubeconfig } from './kubeconfig.ts';
import { COMPONENTS } from './node.ts';
import { askNode, Session, type Work } from './session.ts';
import { givenSettings, settingsText } from './settings.ts';
import { createToken, deleteTokens, listTokens, newToken } from './tokens.ts';
import { apply, plan, upgradeNode } from './upgrade.ts';

type Command = (session: Session, operands: readonly string[]) => unknown;

const imagesOf = (session: Session): string[] => [
  ...[...COMPONENTS, 'kube-proxy'].map((name) => `registry.k8s.io/${name}:${givenSettings(session).kubernetesVersion}`),
  ...[COREDNS_IMAGE, 'registry.k8s.io/pause:3.10.1', ETCD_IMAGE],
];

/** Longer names come first. */
const COMMANDS: Readonly<Record<string, Command>> = {
  'init phase': initPhase,
  ...{ init, join, reset },
  'token create': createToken,
  'token list': listTokens,
  'token delete': deleteTokens,
  'token generate': (session) => session.say(newToken(session)),
  'upgrade plan': plan,
  'upgrade apply': apply,
  'upgrade node': upgradeNode,
  'certs check-expiration': checkExpiration,
  'certs renew': renewCommand,
  'kubeconfig user': userKubeconfig,
  'config images list': (session) => session.say(imagesOf(session).join('\n')),
  'config images pull': (session) =>
    session.say(
      imagesOf(session)
        .map((image) => `[config/images] Pulled ${image}`)
        .join('\n'),
    ),
  'config print init-defaults': (session) => session.io.out(settingsText(givenSettings(session))),
  version: (session) =>
    session.say(
      session.flags.text('output') === 'short'
        ? session.version
        : `kubeadm version: &version.Info{Major:"1", Minor:"35", GitVersion:"${session.version}", Platform:"linux/amd64"}`,
    ),
};

const FLAGS = `v help? config kubeconfig output force? yes? ignore-preflight-errors skip-phases cri-socket node-name token
  token-ttl~ ttl~ description print-join-command? certificate-key certificate-renewal? etcd-upgrade? upload-certs?
  kubernetes-version pod-network-cidr service-cidr service-dns-domain control-plane? control-plane-endpoint
  apiserver-advertise-address apiserver-bind-port# apiserver-cert-extra-sans image-repository cert-dir patches dry-run?
  discovery-token discovery-token-ca-cert-hash discovery-token-unsafe-skip-ca-verification? skip-token-print?
  client-name org validity-period~`;
const SHORT = { v: 'v', o: 'output', f: 'force', y: 'yes', h: 'help' };

export function* kubeadm(argv: readonly string[], io: Io<TerminalWorld>): Work<number> {
  if (io.world.host === undefined)
    throw new Failure('it runs on a node; `ssh kind-control-plane` takes you to one.', 127);
  const version = versionIn(io.world.readFile('/usr/bin/kubeadm'), 'kubeadm');
  if (version === undefined) throw new Failure('command not found', 127);
  try {
    // A subcommand that is not modelled is named as such, whatever flags it has.
    const words = argv.slice(1).join(' ');
    const isKnown = (one: string): boolean =>
      `${words} `.startsWith(`${one} `) || words.startsWith(`${one.split(' ')[0]} -`);
    if (/^\w/.test(words) && !/ (-h|--help)\b/.test(words) && !Object.keys(COMMANDS).some(isKnown))
      throw only(Object.keys(COMMANDS).join(', '));
    const flags = new Flags(argv.slice(1), FLAGS, SHORT);
    const name = Object.keys(COMMANDS).find((one) => `${flags.operands.join(' ')} `.startsWith(`${one} `));
    if (flags.operands.length === 0 || flags.isOn('help')) {
      io.out(
        `Usage:\n${Object.keys(COMMANDS)
          .map((one) => `  kubeadm ${one}\n`)
          .join('')}`,
      );
      return 0;
    }
    if (name === undefined) throw only(Object.keys(COMMANDS).join(', '));
    if (flags.isOn('dry-run')) throw only('real runs, without --dry-run; the timeline can take you back');
    const session = new Session(io, flags, version, yield* askNode(io, {}));
    const work = COMMANDS[name]?.(session, flags.operands.slice(name.split(' ').length));
    if (work) yield* work as Work;
    for (const flag of flags.unasked())
      if (!/^--(v|cri-socket|force|yes|ignore-preflight-errors)$/.test(flag)) io.err(ignoredLine(flag));
    return 0;
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    io.err(`error: ${error.message}\nTo see the stack trace of this error execute with --v=5 or higher`);
    return 1;
  }
}
