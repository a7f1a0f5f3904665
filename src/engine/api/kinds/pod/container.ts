import type {
  Container,
  ContainerPort,
  EphemeralContainer,
  PodSpec,
  Volume,
} from '../../../../model/api/generated/types.ts';
import { checkLabel, checkPortName, checkPortNumber } from '../../../../model/api/names.ts';
import { complain, duplicate, type Errors, invalid, oneOf, required } from '../../validation/field.ts';
import { validateResources } from '../../validation/resources.ts';
import { validateDebugger } from './debugger.ts';
import { validateEnv, validateEnvFrom } from './env.ts';
import { validateMounts } from './mounts.ts';
import { forbidLifecycleAndProbes, validateLifecycleAndProbes } from './probes.ts';
import { validateInitResizePolicy, validateResizePolicy, validateRestarts } from './restarts.ts';
import { validateSecurityContext } from './security-context.ts';

/** What a container is checked against: the Pod around it. */
export interface PodContext {
  readonly spec: PodSpec;
  /** Those without a fault, by name. */
  readonly volumes: ReadonlyMap<string, Volume>;
  /** Names of all containers seen so far, of every list. */
  readonly names: Set<string>;
}

const PROTOCOLS = ['SCTP', 'TCP', 'UDP'];
const PULL_POLICIES = ['Always', 'IfNotPresent', 'Never'];
const MESSAGE_POLICIES = ['File', 'FallbackToLogsOnError'];

/**
 * One list of containers of a Pod.
 * Source: pkg/apis/core/validation/validation.go (validateContainers, validateInitContainers)
 */
export function validateContainers(
  errors: Errors,
  field: string,
  containers: readonly (Container | EphemeralContainer)[],
  context: PodContext,
  role: 'app' | 'init' | 'ephemeral',
): void {
  for (let index = 0; index < containers.length; index++) {
    const container = containers[index] as Container;
    const at = `${field}[${index}]`;
    validateContainer(errors, at, container, context);
    if (role === 'ephemeral') validateImageSpace(errors, at, container);
    const isSidecar = role === 'init' && container.restartPolicy === 'Always';
    if (role === 'init') validateRestarts(errors, at, container, isSidecar);
    if (context.names.has(container.name)) duplicate(errors, `${at}.name`, container.name);
    else if (container.name !== '' || role !== 'init') context.names.add(container.name);
    // Init containers run one after the other, so their ports do not meet; upstream names the first one.
    if (role === 'init') validateHostPorts(errors, field, [container]);
    if (role === 'ephemeral') validateDebugger(errors, at, container as EphemeralContainer, context.spec);
    else if (role === 'app' || isSidecar) validateLifecycleAndProbes(errors, at, container, context.spec);
    else forbidLifecycleAndProbes(errors, at, container);
    if (role === 'init' && !isSidecar) validateInitResizePolicy(errors, at, container);
    if (role === 'app') validateRestarts(errors, at, container, false);
  }
  if (role === 'app') validateHostPorts(errors, field, containers as readonly Container[]);
}

/** Source: pkg/apis/core/validation/validation.go (AccumulateUniqueHostPorts) */
function validateHostPorts(errors: Errors, field: string, containers: readonly Container[]): void {
  const seen = new Set<string>();
  for (const [index, { ports }] of containers.entries())
    for (const [position, { hostPort, hostIP = '', protocol }] of (ports ?? []).entries()) {
      if (hostPort === undefined) continue;
      const claim = `${protocol}/${hostIP}/${hostPort}`;
      if (seen.has(claim)) duplicate(errors, `${field}[${index}].ports[${position}].hostPort`, claim);
      seen.add(claim);
    }
}

/** On the host's network a port is the host's; a template may leave it to its pods. Source: validatePodHostNetworkDeps */
export function validateHostNetwork(
  errors: Errors,
  field: string,
  containers: readonly Container[],
  isPod: boolean,
): void {
  for (const [index, { ports }] of containers.entries())
    for (const [position, { hostPort = 0, containerPort }] of (ports ?? []).entries())
      if (hostPort !== containerPort && (isPod || hostPort !== 0))
        invalid(
          errors,
          `${field}[${index}].ports[${position}].hostPort`,
          hostPort,
          'must match `containerPort` when `hostNetwork` is true',
        );
}

/** Only Pods are asked for this, templates are not. Source: validateContainerOnlyForPod */
export function validateImageSpace(errors: Errors, at: string, { image = '' }: Pick<Container, 'image'>): void {
  if (image.trim() !== image) invalid(errors, `${at}.image`, image, 'must not have leading or trailing whitespace');
}

function validateContainer(errors: Errors, at: string, container: Container, context: PodContext): void {
  if (container.name === '') required(errors, `${at}.name`);
  else complain(errors, `${at}.name`, container.name, checkLabel(container.name));
  if (!container.image) required(errors, `${at}.image`);
  oneOf(errors, `${at}.terminationMessagePolicy`, container.terminationMessagePolicy, MESSAGE_POLICIES);
  if (container.ports !== undefined) validatePorts(errors, `${at}.ports`, container.ports);
  if (container.env !== undefined) validateEnv(errors, `${at}.env`, container.env);
  if (container.envFrom !== undefined) validateEnvFrom(errors, `${at}.envFrom`, container.envFrom);
  validateMounts(errors, at, container, context.volumes);
  oneOf(errors, `${at}.imagePullPolicy`, container.imagePullPolicy, PULL_POLICIES);
  const { resourceClaims, restartPolicy, hostUsers } = context.spec;
  const claims = resourceClaims?.map(({ name }) => name).filter((name) => name !== '');
  validateResources(errors, `${at}.resources`, container.resources, claims);
  if (container.resizePolicy !== undefined)
    validateResizePolicy(errors, `${at}.resizePolicy`, container.resizePolicy, restartPolicy);
  validateSecurityContext(errors, `${at}.securityContext`, container.securityContext, hostUsers !== false);
}

function validatePorts(errors: Errors, field: string, ports: readonly ContainerPort[]): void {
  const names = new Set<string>();
  for (const [index, port] of ports.entries()) {
    const at = `${field}[${index}]`;
    if (port.name !== undefined) {
      const complaints = checkPortName(port.name);
      complain(errors, `${at}.name`, port.name, complaints);
      if (complaints.length === 0 && names.has(port.name)) duplicate(errors, `${at}.name`, port.name);
      names.add(port.name);
    }
    if (port.containerPort === 0) required(errors, `${at}.containerPort`);
    else complain(errors, `${at}.containerPort`, port.containerPort, checkPortNumber(port.containerPort));
    if (port.hostPort !== undefined) complain(errors, `${at}.hostPort`, port.hostPort, checkPortNumber(port.hostPort));
    oneOf(errors, `${at}.protocol`, port.protocol, PROTOCOLS);
  }
}
