/** All commands of kubeadm. Source: cmd/kubeadm/app/cmd */
import { goYaml } from '../../../model/api/go-yaml.ts';
import { minorOf } from '../../../model/versions/releases.ts';
import { ignoredLine, StartError, wrapped } from '../../os/node/flags.ts';
import { coreDNSImage, etcdImage, pauseImage } from '../../os/node/manifests.ts';
import { Failure } from '../../os/shell/failure.ts';
import { isDisabled, proxyModeOf } from './addons.ts';
import { OUTPUT_FLAGS } from './arguments.ts';
import { checkExpiration, renewCommand } from './certs.ts';
import { CONFIG_KINDS } from './config-kinds.ts';
import { INIT } from './init.ts';
import { JOIN } from './join.ts';
import { userKubeconfig } from './kubeconfig.ts';
import { COMPONENTS } from './node.ts';
import { printInitDefaults, printJoinDefaults, printResetDefaults, printUpgradeDefaults } from './print-defaults.ts';
import { RESET } from './reset.ts';
import type { Session, Work } from './session.ts';
import { givenSettings, SETTINGS_KINDS, storedSettings } from './settings.ts';
import { createToken, deleteTokens, listTokens, newToken, randomText } from './tokens.ts';
import { PLAN_FLAGS, UPGRADE_APPLY, UPGRADE_NODE } from './upgrade.ts';
import { wantedVersion } from './upgrade-checks.ts';
import { printDifferences } from './upgrade-manifests.ts';
import { plan } from './upgrade-plan.ts';
import { checkNotTooOld, versionOf } from './versions.ts';
import { type Command, commandsOf } from './workflow.ts';

const TOKEN_FLAGS = 'kubeconfig dry-run?';
const IMAGE_FLAGS = 'config kubeconfig feature-gates image-repository kubernetes-version';
const ANY_NUMBER = Number.POSITIVE_INFINITY;

const notModelled = (flags: string, operands = 0): Command => ({
  flags,
  operands,
  run() {
    throw new Failure('this command is not modelled.');
  },
});

export const COMMANDS: Readonly<Record<string, Command>> = {
  'certs certificate-key': { flags: '', run: (session) => session.say(randomText(session, 64, 16)) },
  'certs check-expiration': { flags: `cert-dir config kubeconfig ${OUTPUT_FLAGS}`, run: checkExpiration },
  'certs generate-csr': notModelled('cert-dir config kubeconfig-dir'),
  'certs renew': { flags: 'cert-dir config kubeconfig', operands: 1, reads: SETTINGS_KINDS, run: renewCommand },
  completion: notModelled('', 1),
  'config images list': {
    flags: `${IMAGE_FLAGS} ${OUTPUT_FLAGS}`,
    reads: SETTINGS_KINDS,
    run: (session) => session.say(imagesOf(session).join('\n')),
  },
  'config images pull': { flags: `${IMAGE_FLAGS} cri-socket`, reads: SETTINGS_KINDS, run: pullImages },
  'config migrate': notModelled('allow-experimental-api? kubeconfig new-config old-config'),
  'config print init-defaults': { flags: 'component-configs kubeconfig', run: printInitDefaults },
  'config print join-defaults': { flags: 'kubeconfig', run: printJoinDefaults },
  'config print reset-defaults': { flags: 'kubeconfig', run: printResetDefaults },
  'config print upgrade-defaults': { flags: 'kubeconfig', run: printUpgradeDefaults },
  'config validate': {
    flags: 'allow-deprecated-api? allow-experimental-api? config kubeconfig',
    reads: [...Object.keys(CONFIG_KINDS), ...SETTINGS_KINDS],
    run: validate,
  },
  ...commandsOf('init', INIT),
  ...commandsOf('join', JOIN),
  'kubeconfig user': {
    flags: 'client-name config org token validity-period~',
    reads: SETTINGS_KINDS,
    run: userKubeconfig,
  },
  ...commandsOf('reset', RESET),
  'token create': {
    flags: `${TOKEN_FLAGS} certificate-key config description groups print-join-command? ttl~ usages`,
    operands: 1,
    reads: SETTINGS_KINDS,
    run: createToken,
  },
  'token delete': { flags: TOKEN_FLAGS, operands: ANY_NUMBER, run: deleteTokens },
  'token generate': { flags: TOKEN_FLAGS, run: (session) => session.say(newToken(session)) },
  'token list': { flags: `${TOKEN_FLAGS} ${OUTPUT_FLAGS}`, run: listTokens },
  ...commandsOf('upgrade apply', UPGRADE_APPLY),
  'upgrade diff': {
    flags: 'config context-lines# kubeconfig',
    operands: 1,
    reads: ['UpgradeConfiguration'],
    run: diff,
  },
  ...commandsOf('upgrade node', UPGRADE_NODE),
  'upgrade plan': { flags: `${PLAN_FLAGS} ${OUTPUT_FLAGS}`, operands: 1, reads: ['UpgradeConfiguration'], run: plan },
  version: { flags: 'output', run: printVersion },
};

function imagesOf(session: Session): string[] {
  const settings = wrapped('could not convert cfg to an internal cfg', () => givenSettings(session));
  const own = isDisabled('kube-proxy', settings) ? COMPONENTS : [...COMPONENTS, 'kube-proxy'];
  return [
    ...own.map((name) => `registry.k8s.io/${name}:${settings.kubernetesVersion}`),
    ...(isDisabled('coredns', settings) ? [] : [coreDNSImage(session.version)]),
    pauseImage(session.version),
    etcdImage(session.version),
  ];
}

/** A node has the images of the version that it was set up with. */
function pullImages(session: Session): void {
  if (givenSettings(session).kubernetesVersion !== session.node.preloaded)
    session.io.err(ignoredLine('pulling the images of another version in advance'));
  for (const image of imagesOf(session)) session.say(`[config/images] Pulled ${image}`);
}

/** The file has been read by now, and strictly. */
function validate(session: Session): void {
  if (session.flags.text('config') === undefined) throw new StartError('the --config flag is mandatory');
  givenSettings(session);
  proxyModeOf(session, session.documents.KubeProxyConfiguration);
  session.say('ok');
}

function* diff(session: Session): Work {
  session.connect();
  const settings = yield* storedSettings(session, 'upgrade/diff');
  checkNotTooOld(settings.kubernetesVersion, session.version);
  const kubernetesVersion = versionOf(wantedVersion(session) ?? settings.kubernetesVersion, session.version);
  printDifferences(session, { ...settings, kubernetesVersion });
}

function printVersion(session: Session): void {
  const { version, flags, io } = session;
  const format = flags.text('output') ?? '';
  const minor = String(minorOf(version));
  const info = { clientVersion: { major: '1', minor, gitVersion: version, platform: 'linux/amd64' } };
  const texts: Readonly<Record<string, string>> = {
    '': `kubeadm version: &version.Info{Major:"1", Minor:"${minor}", GitVersion:"${version}", Platform:"linux/amd64"}\n`,
    short: `${version}\n`,
    json: `${JSON.stringify(info, undefined, 2)}\n`,
    yaml: goYaml(info),
  };
  if (!Object.hasOwn(texts, format)) throw new StartError(`invalid output format: ${format}`);
  io.out(texts[format] as string);
}
