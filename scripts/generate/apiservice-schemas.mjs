// The recorded OpenAPI document lacks the aggregator's own kind.
// Source: staging/src/k8s.io/kube-aggregator/pkg/apis/apiregistration/v1/types.go
const HERE = 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1';
const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';
const text = { type: 'string' };
const whole = { type: 'integer', format: 'int32' };
const ref = (name) => ({ $ref: `#/components/schemas/${name}` });
const part = (name) => ({ ...ref(name), default: {} });
const struct = (properties, ...required) => ({ type: 'object', properties, required });

export const API_SERVICE_SCHEMAS = {
  [`${HERE}.APIService`]: {
    ...struct({
      apiVersion: text,
      kind: text,
      metadata: part(`${META}.ObjectMeta`),
      spec: part(`${HERE}.APIServiceSpec`),
      status: part(`${HERE}.APIServiceStatus`),
    }),
    'x-kubernetes-group-version-kind': [{ group: 'apiregistration.k8s.io', version: 'v1', kind: 'APIService' }],
  },
  [`${HERE}.APIServiceSpec`]: struct(
    {
      caBundle: { ...text, format: 'byte' },
      group: text,
      groupPriorityMinimum: { ...whole, default: 0 },
      insecureSkipTLSVerify: { type: 'boolean' },
      service: ref(`${HERE}.APIServiceReference`),
      version: text,
      versionPriority: { ...whole, default: 0 },
    },
    'groupPriorityMinimum',
    'versionPriority',
  ),
  [`${HERE}.APIServiceReference`]: struct({ name: text, namespace: text, port: whole }),
  [`${HERE}.APIServiceStatus`]: struct({
    conditions: {
      type: 'array',
      items: part(`${HERE}.APIServiceCondition`),
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['type'],
      'x-kubernetes-patch-strategy': 'merge',
      'x-kubernetes-patch-merge-key': 'type',
    },
  }),
  [`${HERE}.APIServiceCondition`]: struct(
    {
      lastTransitionTime: ref(`${META}.Time`),
      message: text,
      reason: text,
      status: { ...text, default: '' },
      type: { ...text, default: '' },
    },
    'type',
    'status',
  ),
};
