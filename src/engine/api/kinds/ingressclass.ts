import type { IngressClass, IngressClassParametersReference } from '../../../model/api/generated/types.ts';
import { checkLabel, checkPathSegment, checkSubdomain } from '../../../model/api/names.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import { qualifiedKind } from '../resources.ts';
import { fill, mapField } from '../share.ts';
import {
  complain,
  type Errors,
  forbidden,
  IMMUTABLE,
  invalid,
  required,
  tooLong,
  unsupported,
} from '../validation/field.ts';
import { created, NONE } from './columns.ts';
import { kind } from './kind.ts';

export const ingressClass = kind<IngressClass>('networking.k8s.io/v1', 'IngressClass', {
  namespaced: false,
  isSeldom: true,
  defaults: (given) =>
    mapField(given, 'spec', (spec) => mapField(spec, 'parameters', (of) => fill(of, { scope: 'Cluster' }))),
  hasGeneration: true,
  checks: {
    create: validate,
    update(errors, given, old) {
      if (given.spec.controller !== old.spec.controller)
        invalid(errors, 'spec.controller', given.spec.controller ?? '', IMMUTABLE);
      validate(errors, given);
    },
  },
  columns: {
    names: 'Name,Controller,Parameters,Age',
    cells(given, now, version) {
      const { controller = '', parameters } = given.spec;
      const shown = parameters && `${qualifiedKind(parameters.apiGroup ?? '', parameters.kind)}/${parameters.name}`;
      const { name, annotations } = given.metadata;
      const isMarked =
        annotations?.['ingressclass.kubernetes.io/is-default-class'] === 'true' &&
        hasFeature(version, 'DefaultIngressClassColumn');
      return [isMarked ? `${name} (default)` : name, controller, shown ?? NONE, created(given, now)];
    },
  },
});

const MAX_CONTROLLER = 250;
const PATH = "[A-Za-z0-9/\\-._~%!$&'()*+,;=:]+";
const IS_PATH = new RegExp(`^${PATH}$`);

/** Source: pkg/apis/networking/validation/validation.go (ValidateIngressClass) */
function validate(errors: Errors, { spec: { controller = '', parameters } }: IngressClass): void {
  if (controller.length > MAX_CONTROLLER) tooLong(errors, 'spec.controller', MAX_CONTROLLER);
  validateController(errors, 'spec.controller', controller);
  if (parameters !== undefined) validateParameters(errors, 'spec.parameters', parameters);
}

/** `example.com/what`: the program that looks after Ingresses of the class. */
function validateController(errors: Errors, at: string, controller: string): void {
  const slash = controller.indexOf('/');
  const host = controller.slice(0, Math.max(0, slash));
  const path = controller.slice(slash + 1);
  if (controller === '') required(errors, at);
  else if (host === '' || path === '')
    invalid(errors, at, controller, 'must be a domain-prefixed path (such as "acme.io/foo")');
  else {
    complain(errors, at, host, checkSubdomain(host));
    if (!IS_PATH.test(path)) invalid(errors, at, path, `Invalid path (regex used for validation is '${PATH}')`);
  }
}

function validateParameters(errors: Errors, at: string, of: IngressClassParametersReference): void {
  const { apiGroup, scope, namespace } = of;
  if (apiGroup !== undefined) complain(errors, `${at}.apiGroup`, apiGroup, checkSubdomain(apiGroup));
  for (const field of ['kind', 'name'] as const)
    if (of[field] === '') required(errors, `${at}.${field}`);
    else complain(errors, `${at}.${field}`, of[field], checkPathSegment(of[field]));
  if (scope === undefined) required(errors, `${at}.scope`);
  else if (scope !== 'Cluster' && scope !== 'Namespace')
    unsupported(errors, `${at}.scope`, scope, ['Cluster', 'Namespace']);
  else if (scope === 'Cluster') {
    if (namespace !== undefined) forbidden(errors, `${at}.namespace`, "`parameters.scope` is set to 'Cluster'");
  } else if (namespace === undefined) required(errors, `${at}.namespace`, "`parameters.scope` is set to 'Namespace'");
  else complain(errors, `${at}.namespace`, namespace, checkLabel(namespace));
}
