// @module-tag slow

/** Ingresses, autoscalers and quotas that are wrong from their first apply. */
import { it } from 'vitest';
import { app, expectNamed, job, type Mistake, object, service } from '../../testing/first-apply.ts';

const WEB = app('image: nginx:1.27');
const controller = (edit = ''): string =>
  `sed -e '/watch-ingress-without-class/d' ${edit} ~/examples/install/ingress-nginx.yaml | kubectl apply -f -`;
const RULES =
  'rules: [{ host: app.test, http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: 80 } } } }] } }]';
const ingress = (spec = '', annotation = ''): string =>
  WEB +
  service('web', 80) +
  object(
    'Ingress networking.k8s.io/v1',
    annotation ? `in, annotations: { kubernetes.io/ingress.class: ${annotation} }` : 'in',
    `spec: { ${RULES}, ${spec} }`,
  );
const TRAEFIK = object(
  'IngressClass networking.k8s.io/v1',
  'traefik',
  'spec: { controller: traefik.io/ingress-controller }',
);

const INGRESSES: Record<string, Mistake> = {
  'no mistake in the right class': { steps: [controller(), ingress('ingressClassName: nginx')], names: [] },
  'no mistake in the right annotation': { steps: [controller(), ingress('', 'nginx')], names: [] },
  'no mistake without a class, if the controller allows that': {
    steps: ['kubectl apply -f ~/examples/install/ingress-nginx.yaml', ingress()],
    names: [],
  },
  'no class': { steps: [controller(), ingress()], names: ['Ingress in has no ingressClassName', 'IngressClass nginx'] },
  'a default class that has come too late': {
    steps: [
      controller(),
      ingress(),
      'kubectl annotate ingressclass nginx ingressclass.kubernetes.io/is-default-class=true',
    ],
    names: ['no ingressClassName'],
  },
  'a class that does not exist': {
    steps: [controller(), ingress('ingressClassName: ingress-nginx')],
    names: ['ingressClassName ingress-nginx', 'no such IngressClass', 'IngressClass nginx'],
  },
  'the class of another controller': {
    steps: [controller(), TRAEFIK + ingress('ingressClassName: traefik')],
    names: ['ingressClassName traefik', 'traefik.io/ingress-controller'],
  },
  'an old annotation': {
    steps: [controller(), ingress('', 'gce')],
    names: ['kubernetes.io/ingress.class: gce', 'only nginx'],
  },
  'a controller with another name': {
    steps: [
      controller("-e 's,--controller-class=.*,--controller-class=acme.io/inner,'"),
      ingress('ingressClassName: nginx'),
    ],
    names: ['k8s.io/ingress-nginx', 'acme.io/inner'],
  },
  'no controller': { steps: [ingress()], names: ['No Ingress controller'] },
  'no controller for a class': { steps: [ingress('ingressClassName: nginx')], names: ['No Ingress controller'] },
};

const autoscaler = (target: string, more = ''): string =>
  object(
    'HorizontalPodAutoscaler autoscaling/v2',
    'auto',
    `spec: { maxReplicas: 5, scaleTargetRef: { ${target} }, ${more} }`,
  );
const RIGHT = 'apiVersion: apps/v1, kind: Deployment, name: web';
const aimedAt = (from: string, to: string, ...names: string[]): Mistake => ({
  steps: [WEB + autoscaler(RIGHT.replace(from, to))],
  names,
});
const METRICS = [
  'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
  `kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`,
];

const AUTOSCALERS: Record<string, Mistake> = {
  'an old group': {
    ...aimedAt('apps/v1', 'extensions/v1beta1', 'apiVersion extensions/v1beta1', 'apps/v1'),
    not: /kind|name/,
  },
  'a misspelt group': aimedAt('apps/v1', 'app/v1', 'apiVersion app/v1'),
  'a kind in lower case': aimedAt('Deployment', 'deployment', 'kind deployment', 'kind Deployment'),
  'another kind': { ...aimedAt('Deployment', 'StatefulSet', 'kind StatefulSet', 'kind Deployment'), not: /apiVersion/ },
  'a misspelt name': aimedAt('web', 'webb', 'name webb', 'Deployment web '),
  'a name that nothing has': aimedAt('web', 'frontend', 'Deployment frontend, which does not exist'),
  'a target in another namespace': aimedAt(
    'web',
    'local-path-provisioner',
    'local-path-provisioner, which does not exist',
  ),
  'a kind that cannot be scaled': {
    steps: [WEB.replace('Deployment', 'DaemonSet') + autoscaler(RIGHT.replace('Deployment', 'DaemonSet'))],
    names: ['kind DaemonSet, which cannot be scaled'],
  },
  'a container that the pods lack': {
    steps: [
      WEB +
        autoscaler(
          RIGHT,
          'metrics: [{ type: ContainerResource, containerResource: { name: cpu, container: app, target: { type: Utilization, averageUtilization: 50 } } }]',
        ),
    ],
    names: ['container app', 'only main'],
  },
  'a sidecar without a request': {
    steps: [
      ...METRICS,
      app('image: nginx, resources: { requests: { cpu: 100m } } }, { name: proxy, image: redis:7') + autoscaler(RIGHT),
    ],
    waitMs: 90_000,
    names: ['container proxy', 'resources.requests.cpu'],
  },
};

const quota = (hard: string): string => object('ResourceQuota', 'team', `spec: { hard: { ${hard} } }`);
const range = (item: string, name = 'bounds'): string => object('LimitRange', name, `spec: { limits: [{ ${item} }] }`);
const MAIN = 'image: nginx, resources: { requests: { cpu: 100m }, limits: { memory: 64Mi } }';
const withInit = (fields: string, pod = ''): string =>
  app(MAIN, `initContainers: [{ name: prepare, image: busybox, command: [sleep, '2'], ${fields} }], ${pod}`);

const QUOTAS: Record<string, Mistake> = {
  'an init container without a request': {
    steps: [quota('requests.cpu: "2"'), withInit('')],
    names: ['team', 'init container prepare', 'resources.requests.cpu'],
    not: /main/,
  },
  'a sidecar without a limit': {
    steps: [quota('limits.memory: 1Gi'), withInit('restartPolicy: Always')],
    names: ['team', 'prepare', 'resources.limits.memory'],
    not: /main/,
  },
  'a Job without a request': {
    steps: [quota('cpu: "2"'), job('image: busybox')],
    names: ['team', 'Job task', 'cpu for: main'],
  },
  'no mistake in resources for the whole pod': {
    steps: [quota('requests.cpu: "2"'), withInit('', 'resources: { requests: { cpu: 200m } }')],
    names: [],
  },
  'no mistake in an init container that gets a default': {
    steps: [quota('requests.cpu: "2"') + range('type: Container, defaultRequest: { cpu: 50m }'), withInit('')],
    names: [],
  },
  'an init container above the quota': {
    steps: [quota('requests.cpu: "1"'), withInit('resources: { requests: { cpu: "2" } }')],
    names: ['team', 'init container prepare', 'requests.cpu: 2'],
    not: /main/,
  },
  'a default above the quota': {
    steps: [quota('limits.cpu: 500m') + range('type: Container, default: { cpu: "1" }'), WEB],
    names: ['team', 'LimitRange bounds', 'limits.cpu: 1'],
  },
  'an init container above the maximum': {
    steps: [
      range('type: Container, max: { memory: 512Mi }') + range('type: Container, max: { cpu: "4" }', 'other'),
      withInit('resources: { limits: { memory: 1Gi } }'),
    ],
    names: ['LimitRange bounds', 'init container prepare', 'limits.memory: 1Gi'],
    not: /main|other/,
  },
  'a sidecar below the minimum': {
    steps: [
      range('type: Container, min: { cpu: 50m }'),
      withInit('restartPolicy: Always, resources: { requests: { cpu: 10m } }'),
    ],
    names: ['LimitRange bounds', 'prepare', 'requests.cpu: 10m'],
  },
  'a sidecar that takes the pod above the maximum': {
    steps: [
      range('type: Pod, max: { memory: 512Mi }'),
      withInit('restartPolicy: Always, resources: { limits: { memory: 500Mi } }'),
    ],
    names: ['LimitRange bounds', 'prepare', 'limits.memory: 500Mi'],
  },
  'a limit too far above its request': {
    steps: [
      range('type: Container, maxLimitRequestRatio: { memory: "2" }'),
      withInit('resources: { requests: { memory: 10Mi }, limits: { memory: 100Mi } }'),
    ],
    names: ['LimitRange bounds', 'prepare', 'limits.memory: 100Mi'],
  },
  'a request above the default limit': {
    steps: [range('type: Container, default: { cpu: 200m }'), withInit('resources: { requests: { cpu: 500m } }')],
    names: ['initContainers[0]', 'LimitRange bounds'],
  },
};

it.each(Object.entries({ ...INGRESSES, ...AUTOSCALERS, ...QUOTAS }))('names %s', (_, mistake) => expectNamed(mistake));
