/** `kubectl kuberc`. Source: staging/src/k8s.io/kubectl/pkg/cmd/kuberc */
import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { nextOrLine, type Run, writeFile } from '../laptop/program.ts';
import { Failure, wrong } from './failure.ts';
import type { Flags } from './flags.ts';
import { needed } from './generate/workloads.ts';
import type { Kubectl } from './kubectl.ts';
import { kubercPath, type Preference, type Preferences, readPreferences } from './preferences.ts';
import { printerOf } from './print/printer.ts';

const EMPTY = { apiVersion: 'kubectl.config.k8s.io/v1beta1', kind: 'Preference', aliases: null, defaults: null };

const RECOMMENDED: readonly Preference[] = [
  { command: 'apply', options: [{ name: 'server-side', default: 'true' }] },
  { command: 'delete', options: [{ name: 'interactive', default: 'true' }] },
];

export function* viewKuberc(kubectl: Kubectl): Run {
  const { invocation } = kubectl;
  const stored = yield* load(kubectl);
  if (stored !== undefined) {
    const print = (yield* printerOf(kubectl)) ?? goYaml;
    const shown: object = { ...stored, aliases: stored.aliases ?? [], defaults: stored.defaults ?? [] };
    kubectl.out(print(shown as KubernetesObject));
    return 0;
  }
  kubectl.out(`kuberc file not found at ${kubercPath(invocation)}\n`);
  kubectl.out('Would you like to generate a default kuberc file with recommended options? (y/N): ');
  const answer = invocation.input === undefined ? yield* nextOrLine() : { text: invocation.input };
  const agrees = 'text' in answer && /^y\b/i.test(answer.text ?? '');
  return agrees ? yield* save(kubectl, { defaults: RECOMMENDED }) : 0;
}

export function* setKuberc(kubectl: Kubectl): Run {
  const { flags } = kubectl;
  const section = sectionOf(kubectl);
  const stored = yield* load(kubectl);
  const entry = entryOf(flags);
  const entries = stored?.[section] ?? [];
  const old = entries.find((one) => (one.name ?? one.command) === (entry.name ?? entry.command));
  if (old && !flags.isOn('overwrite')) {
    const taken = old.name
      ? `alias "${old.name}" already exists`
      : `defaults for command "${old.command}" already exist`;
    throw wrong(`${taken}, use --overwrite to replace`);
  }
  const changed = old ? entries.with(entries.indexOf(old), { ...old, ...entry }) : [...entries, entry];
  return yield* save(kubectl, { ...stored, [section]: changed });
}

function sectionOf(kubectl: Kubectl): 'aliases' | 'defaults' {
  const { flags } = kubectl;
  const section = needed(kubectl, 'section');
  if (section === 'credentialplugin') throw new Failure(`${OWN_PREFIX}credential plugins are not modelled`);
  if (section !== 'aliases' && section !== 'defaults')
    throw wrong(`--section must be "defaults", "aliases", or "credentialplugin", got: ${section}`);
  if (section === 'aliases' && !flags.text('name')) throw wrong('--name is required when --section=aliases');
  if (section === 'defaults' && flags.text('name'))
    throw wrong('--name should not be specified when --section=defaults');
  if (section === 'defaults' && (flags.has('prependarg') || flags.has('appendarg')))
    throw wrong('--prependarg and --appendarg are only valid for --section=aliases');
  if (!flags.text('command')) throw wrong('--command is required when --section=aliases or --section=defaults');
  return section;
}

function entryOf(flags: Flags): Preference {
  const options = flags.texts('option').map((text) => {
    const [name = '', value] = text.replace(/^-+/, '').split(/=(.*)/s);
    if (value === undefined) throw wrong(`invalid option format ${JSON.stringify(text)}, expected flag=value`);
    return { name, default: value };
  });
  return {
    command: flags.text('command'),
    ...(flags.text('name') && { name: flags.text('name') }),
    ...(options.length > 0 && { options }),
    ...(flags.has('prependarg') && { prependArgs: flags.texts('prependarg') }),
    ...(flags.has('appendarg') && { appendArgs: flags.texts('appendarg') }),
  };
}

function* load({ invocation }: Kubectl): Run<Preferences | undefined> {
  if (invocation.env.KUBERC === 'off') throw wrong('KUBERC is disabled via KUBERC=off environment variable');
  return yield* readPreferences(invocation);
}

function* save(kubectl: Kubectl, preferences: Preferences): Run {
  const path = kubercPath(kubectl.invocation);
  if (!(yield* writeFile(path, goYaml({ ...EMPTY, ...preferences })))) throw wrong(`cannot write ${path}`);
  kubectl.out(`Updated ${path}\n`);
  return 0;
}
