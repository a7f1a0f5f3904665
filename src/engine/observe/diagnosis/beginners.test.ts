// @module-tag slow

/** Troubles that beginners ask about. Each case says which words the first finding needs in order to name its cause. */
import { expect, it } from 'vitest';
import type { ClusterOptions } from '../../../model/cluster.ts';
import { ingressNginx } from '../../../model/install-files/add-ons.ts';
import { createCluster } from '../../index.ts';

const object = (type: string, name: string, body: string): string => {
  const [kind, apiVersion = 'v1'] = type.split(' ');
  return `{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: ${name} }, ${body} }\n---\n`;
};

interface App {
  readonly name?: string;
  readonly container?: string;
  readonly pod?: string;
  readonly replicas?: number;
}

function app({ name = 'web', container = 'image: nginx', pod = '', replicas = 1 }: App = {}): string {
  const labels = `{ app: ${name} }`;
  const template = `{ metadata: { labels: ${labels} }, spec: { containers: [{ name: main, ${container} }], ${pod} } }`;
  const spec = `replicas: ${replicas}, selector: { matchLabels: ${labels} }, template: ${template}`;
  return object('Deployment apps/v1', name, `spec: { ${spec} }`);
}

const service = (name: string, more = ''): string =>
  object('Service', name, `spec: { selector: { app: ${name} }, ports: [{ port: 80 }], ${more} }`);
const caller = (url: string): string => app({ container: `image: nginx, env: [{ name: API_URL, value: "${url}" }]` });
const claim = (spec: string, size = '1Gi'): string =>
  object('PersistentVolumeClaim', 'data', `spec: { resources: { requests: { storage: ${size} } }, ${spec} }`);
const affinity = (kind: string, to: string): string =>
  `affinity: { ${kind}: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: ${to} } } }] } }`;
const autoscaler = (target: string): string =>
  object(
    'HorizontalPodAutoscaler autoscaling/v1',
    'auto',
    `spec: { maxReplicas: 5, targetCPUUtilizationPercentage: 50, scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: ${target} } }`,
  );
const ingress = (rule: string, path: string): string =>
  object(
    'Ingress networking.k8s.io/v1',
    'in',
    `spec: { ingressClassName: nginx, rules: [{ http: { paths: [{ ${path}, backend: { service: { name: web, port: { number: 80 } } } }] }, ${rule} }] }`,
  );

const policy = (name: string, rule: string): string =>
  object(
    'NetworkPolicy networking.k8s.io/v1',
    name,
    `spec: { podSelector: { matchLabels: { app: api } }, ingress: [${rule}] }`,
  );
const defaultLimit = (limit: string): string =>
  object('LimitRange', 'tiny', `spec: { limits: [{ type: Container, default: { ${limit} } }] }`);
const waitingInit = (more: string): string =>
  app({ pod: `initContainers: [{ name: first, image: busybox, command: [sleep, '9999'], ${more} }]` });

const USES_CLAIM = 'volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]';
const METRICS_SERVER = 'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
const TRUST_KUBELETS = `kubectl patch deployment metrics-server -n kube-system --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]'`;
const ROOT = ingress('', 'path: /, pathType: Prefix');
const API = app({ name: 'api' }) + service('api');
const NGINX = ingressNginx('kind', { 'kubernetes.io/hostname': 'kind-worker' })
  .map((one) => JSON.stringify(one))
  .join('\n---\n');

interface Case {
  /** Manifests and commands, with half a minute after each. */
  readonly steps: readonly string[];
  readonly words: readonly (string | RegExp)[];
  readonly options?: ClusterOptions;
  readonly users?: string;
}

const CASES: Readonly<Record<string, Case>> = {
  'a ServiceAccount without the permission that its pod needs': {
    steps: [app({ container: 'image: bitnami/kubectl, command: [sh, -c, "kubectl get pods && sleep 3600"]' })],
    words: [/service ?account/i, 'default', 'list', 'pods'],
  },
  'a webhook whose server is gone': {
    steps: [
      object(
        'ValidatingWebhookConfiguration admissionregistration.k8s.io/v1',
        'guard',
        'webhooks: [{ name: guard.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: { service: { name: guard, namespace: default } }, rules: [{ operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods] }] }]',
      ),
      app(),
    ],
    words: ['webhook', 'guard', /not found|does not exist/],
  },
  'a namespace that enforces the restricted standard': {
    steps: ['kubectl label namespace default pod-security.kubernetes.io/enforce=restricted', app()],
    words: ['web', 'restricted'],
  },
  'a limit above the maximum of a LimitRange': {
    steps: [
      object('LimitRange', 'small', 'spec: { limits: [{ type: Container, max: { memory: 256Mi } }] }'),
      app({ container: 'image: nginx, resources: { limits: { memory: 1Gi } }' }),
    ],
    words: ['LimitRange', '256Mi'],
  },
  'a quota that demands requests': {
    steps: ['kubectl create quota team --hard=requests.cpu=2', app()],
    words: ['team', 'requests.cpu'],
  },
  'more replicas than an anti-affinity has nodes for': {
    steps: [app({ replicas: 4, pod: affinity('podAntiAffinity', 'web') })],
    words: ['web', /anti-?affinity/i],
  },
  'an affinity to pods that do not exist': {
    steps: [app({ pod: affinity('podAffinity', 'cache') })],
    words: [/affinity/i, 'cache'],
  },
  'a spread over a label that no node has': {
    steps: [
      app({
        pod: 'topologySpreadConstraints: [{ maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: { matchLabels: { app: web } } }]',
      }),
    ],
    words: ['web', 'rack'],
  },
  'more replicas than nodes with a free hostPort': {
    steps: [app({ replicas: 4, container: 'image: nginx, ports: [{ containerPort: 80, hostPort: 8088 }]' })],
    words: [/host ?port/i, '8088'],
  },
  'ReadWriteMany from a provisioner of local volumes': {
    steps: [claim('accessModes: [ReadWriteMany]') + app({ pod: USES_CLAIM })],
    words: ['data', /ReadWriteMany|only supports ReadWriteOnce/],
  },
  'two replicas with a ReadWriteOncePod claim': {
    steps: [claim('accessModes: [ReadWriteOncePod]') + app({ replicas: 2, pod: USES_CLAIM })],
    options: { profile: 'cloud' },
    words: ['data', 'ReadWriteOncePod'],
  },
  'a claim that is larger than the only volume': {
    steps: [
      object(
        'PersistentVolume',
        'disk',
        'spec: { storageClassName: manual, capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], hostPath: { path: /mnt } }',
      ),
      claim('accessModes: [ReadWriteOnce], storageClassName: manual', '5Gi') + app({ pod: USES_CLAIM }),
    ],
    words: ['data', '5Gi', '1Gi'],
  },
  'an init container that fails': {
    steps: [app({ pod: 'initContainers: [{ name: migrate, image: busybox, command: [sh, -c, "exit 3"] }]' })],
    words: ['migrate', '3'],
  },
  'a key that a mounted Secret lacks': {
    steps: [
      'kubectl create secret generic keys --from-literal=tls.crt=x',
      app({
        container: 'image: nginx, volumeMounts: [{ name: keys, mountPath: /keys }]',
        pod: 'volumes: [{ name: keys, secret: { secretName: keys, items: [{ key: cert.pem, path: cert }] } }]',
      }),
    ],
    words: ['keys', 'cert.pem'],
  },
  'an autoscaler for pods without requests': {
    steps: [`kubectl apply -f ${METRICS_SERVER}`, TRUST_KUBELETS, app() + autoscaler('web')],
    options: { profile: 'cloud' },
    words: ['auto', /request/],
  },
  'an autoscaler with a misspelt target': {
    steps: [app() + autoscaler('wbe')],
    options: { profile: 'cloud' },
    words: ['auto', 'wbe'],
  },
  'a finalizer that keeps a namespace': {
    steps: [
      'kubectl create namespace old',
      '{ apiVersion: v1, kind: ConfigMap, metadata: { name: kept, namespace: old, finalizers: [example.com/keep] } }',
      'kubectl delete namespace old --wait=false',
    ],
    words: ['kept', 'example.com/keep'],
  },
  'a probe on a port name that the container lacks': {
    steps: [
      app({
        container:
          'image: nginx, ports: [{ name: web, containerPort: 80 }], readinessProbe: { httpGet: { port: http } }',
      }),
    ],
    words: ['readiness', /port (named )?"?http\b/],
  },
  'a short name for a Service in another namespace': {
    steps: [
      'kubectl create namespace back',
      API.replaceAll('metadata: { name: api }', 'metadata: { name: api, namespace: back }') + caller('http://api'),
    ],
    words: ['api', 'back'],
  },
  'an egress policy that allows only DNS': {
    steps: [
      API + caller('http://api'),
      object(
        'NetworkPolicy networking.k8s.io/v1',
        'dns-only',
        'spec: { podSelector: { matchLabels: { app: web } }, policyTypes: [Egress], egress: [{ ports: [{ port: 53, protocol: UDP }] }] }',
      ),
    ],
    words: ['dns-only', 'api'],
  },
  'an Exact path where a Prefix was meant': {
    steps: [NGINX, app() + service('web') + ingress('', 'path: /shop, pathType: Exact')],
    users: 'http://kind-worker/shop/cart',
    words: ['Ingress', '/shop'],
  },
  'an Ingress for another host': {
    steps: [NGINX, app() + service('web') + ingress('host: shop.example.com', 'path: /, pathType: Prefix')],
    users: 'http://kind-worker/',
    words: ['Ingress', 'shop.example.com'],
  },
  'users at another node than that of the Ingress controller': {
    steps: [NGINX, app() + service('web') + ingress('', 'path: /, pathType: Prefix')],
    users: 'http://kind-worker2/',
    words: ['port 80 of kind-worker2', 'runs on kind-worker.'],
  },
  'a new image in a paused Deployment': {
    steps: [app(), 'kubectl rollout pause deployment web', 'kubectl set image deployment/web main=nginx:1.27'],
    words: ['web', 'paused'],
  },
  'a read-only root for a server that writes': {
    steps: [app({ container: 'image: nginx, securityContext: { readOnlyRootFilesystem: true }' })],
    words: ['web', /read-?only/i],
  },
  'two containers of a pod on one port': {
    steps: [app({ container: 'image: nginx }, { name: second, image: nginx' })],
    words: ['web', '80', /in use/],
  },
  'a ConfigMap in another namespace': {
    steps: [
      'kubectl create namespace shop && kubectl create configmap conf -n shop',
      app({ container: 'image: nginx, envFrom: [{ configMapRef: { name: conf } }]' }),
    ],
    words: ['ConfigMap conf', 'namespace shop'],
  },
  'a misspelt address in a ConfigMap': {
    steps: [
      object('ConfigMap', 'conf', 'data: { DB_HOST: "bd:5432" }') +
        app({ container: 'image: nginx, envFrom: [{ configMapRef: { name: conf } }]' }),
    ],
    words: ['ConfigMap conf', 'DB_HOST=bd:5432'],
  },
  'an ExternalName for a Service that does not exist': {
    steps: [
      object('Service', 'api', 'spec: { type: ExternalName, externalName: api.back.svc.cluster.local }') +
        caller('http://api'),
    ],
    words: ['back/api', /does not exist\. The address comes from Service api \(ExternalName/],
  },
  'a policy with another port than that of the pods': {
    steps: [API + caller('http://api') + policy('only', '{ ports: [{ port: 8080 }] }')],
    words: ['only port 8080', /leads to port 80\b/],
  },
  'a policy with a misspelt label': {
    steps: [API + caller('http://api') + policy('only', '{ from: [{ podSelector: { matchLabels: { app: wbe } } }] }')],
    words: ['only from podSelector app=wbe'],
  },
  'a policy that admits the caller to no pod': {
    steps: [API + caller('http://api') + policy('deny', '') + policy('allow', '{}').replace('app: api', 'app: apy')],
    words: ['deny blocks', 'allow has the podSelector app=apy'],
  },
  'an Ingress without a controller': {
    steps: [app() + service('web') + ROOT],
    users: 'http://kind-worker/',
    words: ['IngressClass nginx, which does not exist'],
  },
  'an Ingress that lacks a rewrite': {
    steps: [NGINX, app() + service('web') + ingress('', 'path: /shop, pathType: Prefix')],
    users: 'http://kind-worker/shop',
    words: ['path /shop on unchanged', '404'],
  },
  'a disk that two nodes need': {
    steps: [
      claim('accessModes: [ReadWriteOnce]') +
        app({ replicas: 2, pod: `${USES_CLAIM}, ${affinity('podAntiAffinity', 'web')}` }),
    ],
    options: { profile: 'cloud', zones: ['a'] },
    words: ['claim data', 'attached to another node'],
  },
  'a drain without room on the other nodes': {
    steps: [
      app({ replicas: 2, container: 'image: nginx, resources: { requests: { cpu: 2500m } }' }),
      'kubectl drain kind-worker --ignore-daemonsets',
    ],
    words: ['kind-worker is cordoned', '2500m'],
  },
  'an Ingress of an unknown class': {
    steps: [NGINX, app() + service('web') + ROOT.replace('nginx', 'traefik')],
    users: 'http://kind-worker/',
    words: ['ingressClassName traefik'],
  },
  'an Ingress without its Service': {
    steps: [NGINX, ROOT],
    users: 'http://kind-worker/',
    words: ['Ingress in calls the Service web, which does not exist'],
  },
  'an Ingress controller without replicas': {
    steps: [NGINX, app() + service('web') + ROOT, 'kubectl scale deployment --all -n ingress-nginx --replicas=0'],
    users: 'http://kind-worker/',
    words: ['ingress-nginx-controller is scaled to zero'],
  },
  'a default limit that is too low': {
    steps: [
      defaultLimit('memory: 16Mi'),
      app({ container: 'image: postgres, env: [{ name: POSTGRES_PASSWORD, value: x }]' }),
    ],
    words: ['16Mi', 'default of the LimitRange tiny'],
  },
  'a default limit below a request': {
    steps: [defaultLimit('cpu: 200m'), app({ container: 'image: nginx, resources: { requests: { cpu: 500m } }' })],
    words: ['500m', 'default of the LimitRange tiny'],
  },
  'a name server that is not the cluster’s': {
    steps: [
      API +
        service('web', 'type: NodePort') +
        app({
          container: 'image: nginx, env: [{ name: API_URL, value: "http://api" }]',
          pod: 'dnsPolicy: None, dnsConfig: { nameservers: [10.96.0.99] }',
        }),
    ],
    users: 'Service/default/web',
    words: ['dnsConfig', '10.96.0.99', '10.96.0.10'],
  },
  'an init container that takes long': { steps: [waitingInit('')], words: ['first', 'sleep 9999'] },
  'a sidecar that is written as an init container': {
    steps: [waitingInit('ports: [{ containerPort: 9000 }]'), 'sleep 600'],
    words: ['first', 'more than 10 minutes', 'restartPolicy: Always'],
  },
  'a Job with a short deadline': {
    steps: [
      object(
        'Job batch/v1',
        'migrate',
        "spec: { activeDeadlineSeconds: 20, template: { spec: { restartPolicy: Never, terminationGracePeriodSeconds: 1, containers: [{ name: main, image: busybox, command: [sleep, '300'] }] } } }",
      ),
    ],
    words: ['migrate', 'activeDeadlineSeconds is 20'],
  },
  'two budgets for one pod': {
    steps: [
      app(),
      'kubectl create pdb one --selector=app=web --max-unavailable=1',
      'kubectl create pdb two --selector=app=web --max-unavailable=1',
      'kubectl cordon kind-worker kind-worker2',
    ],
    words: ['one', 'two', 'cannot be evicted'],
  },
};

it.each(Object.entries(CASES))('names %s', (_, { steps, words, options, users }) => {
  const cluster = createCluster({ seed: 1, workers: 2, ...options });
  for (const step of steps) {
    if (/^(kubectl|sleep) /.test(step)) cluster.run(step);
    else cluster.apply(step);
    cluster.advance(30_000);
  }
  if (users !== undefined) cluster.ask({ to: users, perSecond: 2, followsCalls: true });
  cluster.advance(40_000);
  const sentences = cluster.diagnose({ forecast: false }).map(({ sentence }) => sentence);
  for (const word of words) expect(sentences[0] ?? '').toMatch(word);
  expect(sentences).toHaveLength(1);
});
