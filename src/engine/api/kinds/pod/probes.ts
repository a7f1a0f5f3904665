import type { Container, LifecycleHandler, PodSpec, Probe } from '../../../../model/api/generated/types.ts';
import { checkPortNumber } from '../../../../model/api/names.ts';
import {
  atLeastZero,
  complain,
  type Errors,
  forbidden,
  invalid,
  portNumberOrName,
  required,
  unsupported,
} from '../../validation/field.ts';

/** Source: pkg/apis/core/validation/validation.go (validateLifecycle, validateLivenessProbe and its like) */
export function validateLifecycleAndProbes(
  errors: Errors,
  at: string,
  container: Container,
  { terminationGracePeriodSeconds: graceSeconds }: PodSpec,
): void {
  const { lifecycle, livenessProbe, readinessProbe, startupProbe } = container;
  if (lifecycle?.postStart !== undefined)
    validateHandler(errors, `${at}.lifecycle.postStart`, lifecycle.postStart, graceSeconds);
  if (lifecycle?.preStop !== undefined)
    validateHandler(errors, `${at}.lifecycle.preStop`, lifecycle.preStop, graceSeconds);
  if (livenessProbe !== undefined) validateProbe(errors, `${at}.livenessProbe`, livenessProbe, true);
  if (readinessProbe !== undefined) {
    validateProbe(errors, `${at}.readinessProbe`, readinessProbe, false);
    if (readinessProbe.terminationGracePeriodSeconds !== undefined)
      invalid(
        errors,
        `${at}.readinessProbe.terminationGracePeriodSeconds`,
        readinessProbe.terminationGracePeriodSeconds,
        'must not be set for readinessProbes',
      );
  }
  if (startupProbe !== undefined) validateProbe(errors, `${at}.startupProbe`, startupProbe, true);
}

/** Containers that end before the others begin have none of these. */
export function forbidLifecycleAndProbes(errors: Errors, at: string, container: Container): void {
  const detail = 'may not be set for init containers without restartPolicy=Always';
  for (const key of ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const)
    if (container[key] !== undefined) forbidden(errors, `${at}.${key}`, detail);
}

function validateProbe(errors: Errors, at: string, probe: Probe, onlyOneSuccess: boolean): void {
  validateHandler(errors, at, probe);
  for (const key of PROBE_NUMBERS) atLeastZero(errors, `${at}.${key}`, probe[key]);
  const grace = probe.terminationGracePeriodSeconds;
  if (grace !== undefined && grace <= 0)
    invalid(errors, `${at}.terminationGracePeriodSeconds`, grace, 'must be greater than 0');
  if (onlyOneSuccess && probe.successThreshold !== undefined && probe.successThreshold !== 1)
    invalid(errors, `${at}.successThreshold`, probe.successThreshold, 'must be 1');
}

const PROBE_NUMBERS = [
  'initialDelaySeconds',
  'timeoutSeconds',
  'periodSeconds',
  'successThreshold',
  'failureThreshold',
] as const;

const HEADER = /^[-A-Za-z0-9]+$/;
const NOT_A_HEADER =
  "a valid HTTP header must consist of alphanumeric characters or '-' (e.g. 'X-Header-Name', regex used for validation is '[-A-Za-z0-9]+')";

function validateHandler(errors: Errors, at: string, handler: Probe | LifecycleHandler, graceSeconds?: number): void {
  let count = 0;
  const next = (key: string): boolean => {
    if (count++ === 0) return true;
    forbidden(errors, `${at}.${key}`, 'may not specify more than 1 handler type');
    return false;
  };
  const { exec, httpGet, tcpSocket } = handler;
  if (exec !== undefined && next('exec') && (exec.command ?? []).length === 0) required(errors, `${at}.exec.command`);
  if (httpGet !== undefined && next('httpGet')) {
    if (!httpGet.path) required(errors, `${at}.httpGet.path`);
    portNumberOrName(errors, `${at}.httpGet.port`, httpGet.port);
    if (httpGet.scheme !== 'HTTP' && httpGet.scheme !== 'HTTPS')
      unsupported(errors, `${at}.httpGet.scheme`, httpGet.scheme ?? '', ['HTTP', 'HTTPS']);
    for (const { name } of httpGet.httpHeaders ?? [])
      if (!HEADER.test(name)) invalid(errors, `${at}.httpGet.httpHeaders`, name, NOT_A_HEADER);
  }
  if (tcpSocket !== undefined && next('tcpSocket')) portNumberOrName(errors, `${at}.tcpSocket.port`, tcpSocket.port);
  if ('grpc' in handler && handler.grpc !== undefined && next('grpc'))
    complain(errors, `${at}.grpc.port`, handler.grpc.port, checkPortNumber(handler.grpc.port));
  if ('sleep' in handler && handler.sleep !== undefined && next('sleep')) {
    const { seconds } = handler.sleep;
    if (graceSeconds !== undefined && (seconds < 0 || seconds > graceSeconds))
      invalid(
        errors,
        `${at}.sleep`,
        seconds,
        `must be non-negative and less than terminationGracePeriodSeconds (${graceSeconds})`,
      );
  }
  if (count === 0) required(errors, at, 'must specify a handler type');
}
