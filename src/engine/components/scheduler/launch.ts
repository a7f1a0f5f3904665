/** Source: cmd/kube-scheduler/app/options, pkg/scheduler/apis/config/validation; errors recorded from v1.34.3 */

import { anyFields, checkShape, configurationIn, type Shape } from '../../os/node/documents.ts';
import { readOrFail, StartError } from '../../os/node/flags.ts';
import { clientOf, noteIgnored, type Settings, type Start, securePort } from '../../os/node/start.ts';
import { DEFAULT_PLUGINS, type ProfileConfiguration, type SchedulerConfiguration } from '../../scheduling/config.ts';

const KIND = 'KubeSchedulerConfiguration';
const PLUGIN_SET: Shape = {
  enabled: [{ name: 'string', weight: 'int32' }],
  disabled: [{ name: 'string', weight: 'int32' }],
};
const POINTS =
  'multiPoint preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind postBind';
const IGNORED = 'parallelism leaderElection enableProfiling enableContentionProfiling extenders delayCacheUntilActive';

const SHAPE: Shape = {
  ...anyFields(`apiVersion kind ${IGNORED}`),
  clientConnection: { ...anyFields('acceptContentTypes contentType qps burst'), kubeconfig: 'string' },
  percentageOfNodesToScore: 'int32',
  podInitialBackoffSeconds: 'int32',
  podMaxBackoffSeconds: 'int32',
  profiles: [
    {
      schedulerName: 'string',
      percentageOfNodesToScore: 'int32',
      plugins: Object.fromEntries(POINTS.split(' ').map((point) => [point, PLUGIN_SET])),
      pluginConfig: [{ name: 'string', args: 'any' }],
    },
  ],
};

const RESOURCES: Shape = [{ name: 'string', weight: 'int32' }];
const REQUIREMENTS: Shape = [{ key: 'string', operator: 'string', values: ['string'] }];
const TERM: Shape = { matchExpressions: REQUIREMENTS, matchFields: REQUIREMENTS };

/** The arguments of the plugins that the model has any for. */
const ARGUMENTS: Readonly<Record<string, Readonly<Record<string, Shape>>>> = {
  NodeResourcesFit: {
    ignoredResources: ['string'],
    ignoredResourceGroups: ['string'],
    scoringStrategy: {
      type: 'string',
      resources: RESOURCES,
      requestedToCapacityRatio: { shape: [{ utilization: 'int32', score: 'int32' }] },
    },
  },
  NodeResourcesBalancedAllocation: { resources: RESOURCES },
  InterPodAffinity: { hardPodAffinityWeight: 'int32', ignorePreferredTermsOfExistingPods: 'bool' },
  NodeAffinity: {
    addedAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [TERM] },
      preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 'int32', preference: TERM }],
    },
  },
  PodTopologySpread: {
    defaultingType: 'string',
    defaultConstraints: [{ maxSkew: 'int32', topologyKey: 'string', whenUnsatisfiable: 'string' }],
  },
};

/** Fields without which the arguments around them mean nothing. */
const REQUIRED: Readonly<Record<string, readonly string[]>> = {
  resources: ['name'],
  requestedToCapacityRatio: ['shape'],
  requiredDuringSchedulingIgnoredDuringExecution: ['nodeSelectorTerms'],
  preferredDuringSchedulingIgnoredDuringExecution: ['weight', 'preference'],
  matchExpressions: ['key', 'operator'],
  matchFields: ['key', 'operator'],
  defaultConstraints: ['maxSkew', 'topologyKey', 'whenUnsatisfiable'],
};

export function scheduler(start: Start): Settings {
  const { flags, files } = start;
  const port = securePort(start, 10_259);
  const path = flags.text('config');
  const kubeconfig = flags.text('kubeconfig');
  if (!path) return { ports: [port], config: clientOf(start, kubeconfig) };
  const fields = configurationIn(
    readOrFail(files, path),
    'kubescheduler.config.k8s.io/v1',
    KIND,
    'pkg/scheduler/apis/config/scheme/scheme.go:29',
  );
  checkStrictly(fields, SHAPE, KIND);
  const config: SchedulerConfiguration & { clientConnection?: { kubeconfig?: string } } = fields;
  checkNumbers(config);
  config.profiles?.forEach((profile, at) => void checkProfile(start, profile, at, config.profiles?.length === 1));
  for (const name of IGNORED.split(' ')) if (name in fields) noteIgnored(start, `the field ${name} of ${path}`);
  for (const name of Object.keys(config.clientConnection ?? {}))
    if (name !== 'kubeconfig') noteIgnored(start, `the field clientConnection.${name} of ${path}`);
  // With a configuration file, the flag --kubeconfig does not count.
  return { ports: [port], config: { ...clientOf(start, config.clientConnection?.kubeconfig), config } };
}

function checkStrictly(value: unknown, shape: Shape, kind: string): void {
  const unknown = checkShape(value, shape, kind).map((name) => `unknown field "${name}"`);
  if (unknown.length > 0) throw new StartError(`strict decoding error: ${unknown.join(', ')}`);
}

function checkNumbers(config: SchedulerConfiguration): void {
  const { podInitialBackoffSeconds: first = 1, podMaxBackoffSeconds: most = 10, profiles = [] } = config;
  for (const { percentageOfNodesToScore: share = 0 } of [config, ...profiles])
    if (share < 0 || share > 100)
      throw new StartError(`percentageOfNodesToScore: Invalid value: ${share}: not in valid range [0-100]`);
  if (first <= 0) throw new StartError(`podInitialBackoffSeconds: Invalid value: ${first}: must be greater than 0`);
  if (most < first)
    throw new StartError(
      `podMaxBackoffSeconds: Invalid value: ${most}: must be greater than or equal to PodInitialBackoffSeconds`,
    );
}

function checkProfile(
  start: Start,
  { schedulerName, plugins = {}, pluginConfig = [] }: ProfileConfiguration,
  at: number,
  isAlone: boolean,
): void {
  if (!schedulerName && !isAlone) throw new StartError(`profiles[${at}].schedulerName: Required value`);
  for (const { name } of Object.values(plugins).flatMap(({ enabled = [] }) => enabled))
    if (!DEFAULT_PLUGINS.some((plugin) => plugin.name === name))
      throw new StartError(
        `initializing profiles: creating profile for scheduler name ${schedulerName ?? 'default-scheduler'}: Plugin "${name}" does not exist`,
      );
  for (const { name, args = {} } of pluginConfig) {
    if (!Object.hasOwn(ARGUMENTS, name)) {
      noteIgnored(start, `the pluginConfig of ${name}`);
      continue;
    }
    checkStrictly(args, { ...anyFields('apiVersion kind'), ...ARGUMENTS[name] }, `${name}Args`);
    checkRequired(args, `profiles[${at}].pluginConfig.args`);
  }
}

function checkRequired(value: unknown, path: string): void {
  for (const one of [value].flat()) {
    if (typeof one !== 'object' || one === null) continue;
    const fields: Record<string, unknown> = { ...one };
    const isRatio = fields.type === 'RequestedToCapacityRatio';
    const needed = isRatio ? ['requestedToCapacityRatio'] : (REQUIRED[path.replace(/.*\./, '')] ?? []);
    const missing = needed.find((name) => [fields[name] ?? []].flat().length === 0);
    if (missing) throw new StartError(`${path}.${missing}: Required value`);
    for (const [name, inner] of Object.entries(fields)) checkRequired(inner, `${path}.${name}`);
  }
}
