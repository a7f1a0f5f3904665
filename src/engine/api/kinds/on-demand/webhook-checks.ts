import type { MutatingWebhook, RuleWithOperations } from '../../../../model/api/generated/types.ts';
import { checkLabel1035, checkPortNumber, checkSubdomain } from '../../../../model/api/names.ts';
import { complain, duplicate, type Errors, invalid, required } from '../../validation/field.ts';
import { validateLabelSelector } from '../../validation/labels.ts';
import { among, isRepeated } from './checks.ts';
import { admissionVariables, validateConditions } from './expressions.ts';

const REVIEW_VERSIONS = ['v1', 'v1beta1'];

/** Source: pkg/apis/admissionregistration/validation/validation.go (validateMutatingWebhookConfiguration) */
export function validateWebhooks(errors: Errors, { webhooks = [] }: { webhooks?: readonly MutatingWebhook[] }): void {
  for (const [index, hook] of webhooks.entries()) {
    const at = `webhooks[${index}]`;
    validateName(errors, `${at}.name`, hook.name);
    for (const [n, rule] of (hook.rules ?? []).entries()) validateRule(errors, `${at}.rules[${n}]`, rule);
    validatePolicies(errors, at, hook);
    validateClient(errors, `${at}.clientConfig`, hook);
    validateConditions(errors, `${at}.matchConditions`, hook.matchConditions, admissionVariables());
    validateVersions(errors, `${at}.admissionReviewVersions`, hook.admissionReviewVersions ?? []);
    if (isRepeated(webhooks, index)) duplicate(errors, `${at}.name`, hook.name);
  }
}

function validateName(errors: Errors, field: string, name = ''): void {
  const complaints = checkSubdomain(name);
  if (name === '') required(errors, field);
  else if (complaints.length > 0) invalid(errors, field, name, complaints.join(','));
  else if (name.split('.').length < 3)
    invalid(errors, field, name, 'should be a domain with at least three segments separated by dots');
}

function validatePolicies(errors: Errors, at: string, hook: MutatingWebhook): void {
  const { timeoutSeconds = 10 } = hook;
  among(errors, `${at}.failurePolicy`, hook.failurePolicy, 'Fail Ignore');
  among(errors, `${at}.matchPolicy`, hook.matchPolicy, 'Equivalent Exact');
  if (hook.sideEffects) among(errors, `${at}.sideEffects`, hook.sideEffects, 'None NoneOnDryRun');
  else required(errors, `${at}.sideEffects`, 'must specify one of None, NoneOnDryRun');
  if (timeoutSeconds < 1 || timeoutSeconds > 30)
    invalid(errors, `${at}.timeoutSeconds`, timeoutSeconds, 'the timeout value must be between 1 and 30 seconds');
  validateLabelSelector(errors, `${at}.namespaceSelector`, hook.namespaceSelector);
  validateLabelSelector(errors, `${at}.objectSelector`, hook.objectSelector);
  among(errors, `${at}.reinvocationPolicy`, hook.reinvocationPolicy, 'IfNeeded Never');
}

export function validateRule(errors: Errors, at: string, rule: RuleWithOperations): void {
  const listed = (name: 'operations' | 'apiGroups' | 'apiVersions', what: string): readonly string[] => {
    const list = rule[name] ?? [];
    if (list.length === 0) required(errors, `${at}.${name}`);
    if (list.length > 1 && list.includes('*'))
      invalid(errors, `${at}.${name}`, list, `if '*' is present, must not specify other ${what}`);
    return list;
  };
  for (const [n, operation] of listed('operations', 'operations').entries())
    among(errors, `${at}.operations[${n}]`, operation, '* CONNECT CREATE DELETE UPDATE');
  listed('apiGroups', 'API groups');
  for (const [n, version] of listed('apiVersions', 'API versions').entries())
    if (version === '') required(errors, `${at}.apiVersions[${n}]`);
  validateResources(errors, `${at}.resources`, rule.resources ?? []);
  among(errors, `${at}.scope`, rule.scope, '* Cluster Namespaced');
}

function validateResources(errors: Errors, field: string, resources: readonly string[]): void {
  if (resources.length === 0) required(errors, field);
  for (const [n, name] of resources.entries()) {
    const [resource, subresource] = name.split('/');
    if (name === '') required(errors, `${field}[${n}]`);
    for (const wider of subresource === undefined ? [] : [`${resource}/*`, `*/${subresource}`])
      if (resources.slice(0, n).includes(wider))
        invalid(errors, `${field}[${n}]`, name, `if '${wider}' is present, must not specify ${name}`);
  }
  if (resources.length > 1 && resources.includes('*/*'))
    invalid(errors, field, resources, "if '*/*' is present, must not specify other resources");
  if (resources.includes('*') && resources.findLast((name) => /^[^/]+$/.test(name)) !== '*')
    invalid(errors, field, resources, "if '*' is present, must not specify other resources without subresources");
}

/** Source: staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go */
function validateClient(errors: Errors, at: string, { clientConfig: { url, service } }: MutatingWebhook): void {
  if ((url === undefined) === (service === undefined))
    required(errors, at, 'exactly one of url or service is required');
  else if (url !== undefined) validateUrl(errors, `${at}.url`, url);
  else if (service) {
    const { name, namespace, port = 443, path = '' } = service;
    // Upstream hands the two over in the other order.
    if (!namespace) required(errors, `${at}.service.name`);
    if (!name) required(errors, `${at}.service.namespace`);
    complain(
      errors,
      `${at}.service.port`,
      port,
      checkPortNumber(port).map((why) => `port is not valid: ${why}`),
    );
    if (path !== '' && path !== '/') complain(errors, `${at}.service.path`, path, checkPath(path));
  }
}

function checkPath(path: string): string[] {
  const segments = path.slice(1).replace(/\/$/, '').split('/');
  return [
    ...(path.startsWith('/') ? [] : ["must start with a '/'"]),
    ...segments.flatMap((text, n) =>
      text === '' ? `segment[${n}] may not be empty` : checkSubdomain(text).map((why) => `segment[${n}]: ${why}`),
    ),
  ];
}

function validateUrl(errors: Errors, field: string, url: string): void {
  const form = '; desired format: https://host[/path]';
  const [, scheme = '', user, host = '', query, fragment] =
    /^(?:([a-z][\w+.-]*):)?(?:\/\/(?:([^/?#]*)@)?([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?/i.exec(url) ?? [];
  if (scheme.toLowerCase() !== 'https') invalid(errors, field, scheme, `'https' is the only allowed URL scheme${form}`);
  if (host === '') invalid(errors, field, host, `host must be specified${form}`);
  if (user !== undefined) invalid(errors, field, user, 'user information is not permitted in the URL');
  if (fragment) invalid(errors, field, fragment, 'fragments are not permitted in the URL');
  if (query) invalid(errors, field, query, 'query parameters are not permitted in the URL');
}

function validateVersions(errors: Errors, field: string, versions: readonly string[]): void {
  for (const [n, version] of versions.entries())
    complain(
      errors,
      `${field}[${n}]`,
      version,
      versions.indexOf(version) < n ? ['duplicate version'] : checkLabel1035(version),
    );
  if (versions.length === 0) required(errors, field, `must specify one of ${REVIEW_VERSIONS.join(', ')}`);
  else if (!versions.some((version) => REVIEW_VERSIONS.includes(version)))
    invalid(errors, field, versions, `must include at least one of ${REVIEW_VERSIONS.join(', ')}`);
}
