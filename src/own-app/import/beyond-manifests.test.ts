// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster, outlineOf, type SimulatedCluster } from '../../engine/cluster.ts';
import { loadAllParts } from '../../engine/parts.ts';
import { appMapOf } from '../../model/apps/app-map.ts';
import { doubtsOf } from '../../model/apps/doubts.ts';
import type { ImportPlan, ImportResult } from '../../model/import/protocol.ts';
import { stepHostOf } from '../../runs/steps/performer.ts';
import { codeToRead } from '../shared/repository-code.ts';
import { foundIn } from './app-calls.ts';
import { planImport } from './plan.ts';
import { runImport } from './run.ts';

loadAllParts();
const empty = createCluster({ seed: 1, workers: 1 });

type Files = Record<string, string>;

function imported(files: Files, code?: Files): ImportPlan & ImportResult & { cluster: SimulatedCluster } {
  const plan = planImport(empty, { name: 'shop', files, code }, {});
  const cluster = empty.fork();
  return { ...plan, ...runImport(stepHostOf(cluster), plan, true), cluster };
}

const app = (name: string, apiVersion = 'apps/v1', selector = `selector: {matchLabels: {app: ${name}}}`): string => `
apiVersion: ${apiVersion}
kind: Deployment
metadata: {name: ${name}}
spec:
  ${selector}
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, image: "ghcr.io/acme/${name}:1"}]}}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
---`;

const namesOf = (cluster: SimulatedCluster, kind: string): string[] =>
  cluster.list(kind).flatMap(({ metadata }) => (metadata.namespace === 'default' ? metadata.name : []));

it('reads the code of programs, but no tests, dependencies or loose scripts', () => {
  const wanted = ['api/Dockerfile', 'api/src/db.py', 'api/src/main/java/com/example/Z.java'];
  expect(
    codeToRead([...wanted, 'api/examples/a.py', 'api/tests/a.py', 'api/vendor/b.go', 'api/logo.png', 'tools/c.sh']),
  ).toEqual(wanted);
});

it('finds calls in code and in a Compose file, and keeps the code out of the run', () => {
  const files = {
    'k8s/all.yaml': ['web', 'api', 'worker', 'cart', 'db', 'redis'].map((name) => app(name)).join(''),
    'compose.yaml': `services:
  web: {build: ./client}
  api: {build: api, depends_on: [cart, web]}
  worker: {depends_on: [redis, cart], environment: ["DB_HOST=\${DB_HOST:-db}"]}
  cart: {depends_on: {api: {}}}
  db: {}
  redis: {}`,
  };
  const code = {
    'client/Dockerfile': '',
    'client/site.conf': '# proxy_pass http://cart;\nproxy_pass http://api:80;',
    'api/Dockerfile': 'FROM redis:72',
    'api/main.py': 'import redis\nhost = getenv("DB_HOST", "db")\nCORS = "http://web"\nget("cart") # secret-word',
  };
  const { cluster, steps } = imported(files, code);
  const found = (name: string): unknown =>
    cluster.get('Deployment', 'default', name)?.metadata.annotations?.['kube-orrery/found-calls'];
  expect(found('web')).toBe('api:80=client/site.conf');
  expect(found('api')).toBe('db=api/main.py,cart=compose.yaml#depends_on');
  expect(found('worker')).toBe('db=compose.yaml#compose,redis=compose.yaml#depends_on,cart=compose.yaml#depends_on');
  expect(found('cart')).toBe('api=compose.yaml#depends_on');
  expect(doubtsOf(appMapOf(cluster)).doubtful).toContain('Deployment/default/worker>Service/default/db');
  expect(JSON.stringify(steps)).not.toContain('secret-word');
});

it('follows a proxy’s file and Dapr’s app ids', () => {
  const cart = app('cart').replace('template: {metadata: {', '$&annotations: {dapr.io/app-id: basket}, ');
  const files = {
    'k8s/all.yaml': app('edge') + app('api') + cart,
    'compose.yaml': 'services: {edge: {build: {context: ., dockerfile: proxy/Dockerfile}}}',
    'proxy/envoy.yaml': 'prefix_rewrite: /v1.0/invoke/basket/method/\nsocket_address:\n  address: api\n',
  };
  const code = { 'proxy/Dockerfile': '' };
  const { cluster } = imported(files, code);
  const found = (name: string): unknown =>
    cluster.get('Deployment', 'default', name)?.metadata.annotations?.['kube-orrery/found-calls'];
  expect(found('edge')).toBe('api=proxy/envoy.yaml,cart=proxy/envoy.yaml');
});

it('finds the code of a workload by its image and not by its name, and takes its calls only for possible', () => {
  const all = app('web').replace('acme/web', 'acme/other') + app('site').replace('acme/site', 'acme/web') + app('api');
  const { cluster, needs } = imported({ 'k8s/all.yaml': all }, { 'web/Dockerfile': 'ENV API_HOST=api' });
  expect(needs).toMatchObject([{ kind: 'calls', names: ['site → api'] }]);
  expect([...doubtsOf(appMapOf(cluster)).doubtful]).toEqual(['Deployment/default/site>Service/default/api']);
});

it('reads the defaults on the continued lines of a Dockerfile', () => {
  const code = { 'web/Dockerfile': 'ENV API_HOST=api \\\n    MODE=live' };
  const { cluster } = imported({ 'k8s/all.yaml': app('web') + app('api') }, code);
  const { annotations } = cluster.get('Deployment', 'default', 'web')?.metadata ?? {};
  expect(annotations?.['kube-orrery/found-calls']).toBe('api=web/Dockerfile#image');
});

it('gives the code in an inner folder to the program around it, and reads the kubelet’s variables there', () => {
  const files = { 'k8s/all.yaml': app('frontend') + app('cache-server') + app('order-api') };
  const code = {
    'frontend/Dockerfile': '',
    'frontend/server/package.json': '',
    'frontend/server/main.js': 'env.ORDER_API_SERVICE_HOST',
  };
  expect(imported(files, code).needs).toMatchObject([{ kind: 'calls', names: ['frontend → order-api'] }]);
});

it('finds an address in a file that Compose mounts, and takes no string for a call because of its ending', () => {
  const files = {
    'k8s/all.yaml': app('edge') + app('cart-service') + app('user-service'),
    'compose.yaml': 'services: {edge: {volumes: ["./scripts:/lua"]}}',
  };
  const code = {
    Dockerfile: '',
    'scripts/buy.lua': 'require "user-service"\nlookUp("user-service")\npool:get(Cart, "cart-service", 80)',
  };
  expect(imported(files, code).needs.find(({ kind }) => kind === 'calls')?.names).toEqual(['edge → cart-service']);
});

it('converts removed API versions, and says so', () => {
  const ingress = `
apiVersion: extensions/v1beta1
kind: Ingress
metadata: {name: web}
spec: {rules: [{http: {paths: [{path: /, backend: {serviceName: web, servicePort: 80}}]}}]}`;
  const { cluster, refused, needs } = imported({ 'all.yaml': app('web', 'extensions/v1beta1', '') + ingress });
  expect(refused).toEqual([]);
  expect([namesOf(cluster, 'Deployment'), namesOf(cluster, 'Ingress')]).toEqual([['web'], ['web']]);
  expect(needs.find(({ kind }) => kind === 'versions')?.names).toContain('Deployment extensions/v1beta1');
});

it('takes the namespace in which a binding expects the app’s service account', () => {
  const rbac = `
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: web, namespace: store}]`;
  const plan = planImport(empty, { name: 'shop', files: { 'all.yaml': app('web') + rbac } }, {});
  expect(plan.chosen.namespace).toBe('store');
});

it('a pod stands in for a database that Skaffold takes from a registry, under every name that the app calls', () => {
  const { cluster, refused } = imported({
    'k8s/web.yaml': app('web').replace('name: main', 'name: main, env: [{name: DB_HOST, value: shop-mysql-primary}]'),
    'skaffold.yaml': `manifests: {rawYaml: [k8s/web.yaml]}
deploy: {helm: {releases: [{name: shop, remoteChart: bitnami/mysql}]}}`,
  });
  expect(refused).toEqual([]);
  expect(namesOf(cluster, 'StatefulSet')).toEqual(['shop-mysql']);
  expect(namesOf(cluster, 'Service')).toContain('shop-mysql-primary');
});

const onLibrary = (version: string, values: string): Files => ({
  'Chart.yaml': `apiVersion: v2\nname: notes\nversion: 1.0.0
dependencies: [{name: common, version: ${version}, repository: "https://bjw-s-labs.github.io/helm-charts"}]`,
  'templates/all.yaml': '{{ include "bjw-s.common.loader.all" . }}',
  'values.yaml': values,
});

it('renders a chart that is built on the bjw-s library', () => {
  const { cluster, refused, omissions } = imported(
    onLibrary(
      '4.1.0',
      `controllers:
  web:
    containers:
      app: {image: {repository: nginx, tag: "1.27"}, env: {DB_HOST: "{{ .Release.Name }}-db"}, envFrom: [{secret: keys}]}
  db:
    type: statefulset
    statefulset: {volumeClaimTemplates: [{name: data, size: 2Gi, globalMounts: [{path: /data}]}]}
    containers: {app: {image: {repository: redis, tag: 7}, probes: {readiness: {enabled: true}}}}
  tidy: {type: cronjob, cronjob: {schedule: "@daily"}, containers: {app: {image: {repository: busybox}, command: "true"}}}
service:
  web: {controller: web, ports: {http: {port: 80}}}
  db: {controller: db, ports: {redis: {port: 6379}}}
ingress: {main: {hosts: [{host: notes.test, paths: [{path: /, service: {identifier: web}}]}]}}
secrets: {keys: {stringData: {KEY: a}}}
persistence: {uploads: {size: 3Gi, advancedMounts: {web: {app: [{path: /uploads}]}}}}`,
    ),
  );
  expect([...refused, ...omissions]).toEqual([]);
  const kinds = ['Deployment', 'StatefulSet', 'CronJob', 'Ingress'];
  expect(kinds.flatMap((kind) => namesOf(cluster, kind))).toEqual(['notes-web', 'notes-db', 'notes-tidy', 'notes']);
  expect(cluster.get('Deployment', 'default', 'notes-web')).toHaveProperty(
    'spec.template.spec.containers.0',
    expect.objectContaining({
      env: [{ name: 'DB_HOST', value: 'notes-db' }],
      envFrom: [{ secretRef: { name: 'notes' } }],
      volumeMounts: [{ name: 'uploads', mountPath: '/uploads' }],
    }),
  );
  expect(JSON.stringify(cluster.get('StatefulSet', 'default', 'notes-db'))).not.toContain('uploads');
});

it('renders the flat values of that library’s first version', () => {
  const values = `image: {repository: nginx}
env: [{name: A, value: b}]
service: {main: {ports: {http: {port: 80}}}}
persistence: {config: {enabled: true, mountPath: /config}, media: {enabled: false}}`;
  const { cluster, refused, omissions } = imported(onLibrary('1.5.1', values));
  expect([...refused, ...omissions]).toEqual([]);
  expect(['Deployment', 'PersistentVolumeClaim'].flatMap((kind) => namesOf(cluster, kind))).toEqual([
    'notes',
    'notes-config',
  ]);
});

it('installs a chart in the namespace in which one of its workloads looks for its ConfigMap', () => {
  const web = app('web')
    .replace('{name: web}', '{name: web, namespace: store}')
    .replace('name: main', 'name: main, envFrom: [{configMapRef: {name: settings}}]');
  const settings = '\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: settings}';
  const files = { 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0', 'templates/all.yaml': web + settings };
  const { chosen, needs } = planImport(empty, { name: 'shop', files }, {});
  expect([chosen.namespace, needs]).toEqual(['store', []]);
});

it('takes calls from a ConfigMap that Spring reads by name only if one program reads it', () => {
  const routes = `
apiVersion: v1
kind: ConfigMap
metadata: {name: shared}
data:
  application.yaml: |
    mail.url: http://mail:80
    spring.cloud.gateway:
      routes:
        - uri: http://cart:80`;
  const bootstrap = 'spring.cloud.kubernetes:\n  config:\n    name: shared';
  const files = {
    'k8s/all.yaml': ['gateway', 'pay', 'cart', 'mail'].map((name) => app(name)).join('') + routes,
    'gateway/bootstrap.yml': bootstrap,
    'pay/bootstrap.yml': bootstrap,
  };
  const callsWith = (code: Files): unknown =>
    planImport(empty, { name: 'shop', files, code }, {}).needs.find(({ kind }) => kind === 'calls')?.names;
  expect(callsWith({ 'pay/pom.xml': '' })).toEqual(['pay → mail', 'pay → cart']);
  expect(callsWith({ 'gateway/pom.xml': '', 'pay/pom.xml': '' })).toEqual([
    'pay/bootstrap.yml → mail',
    'pay/bootstrap.yml → cart',
  ]);
});

it('takes an address in a manifest that a script builds for a guess', () => {
  const script = 'get("http://files:80")\nreturn {"apiVersion": "v1", "data": {"HOST": "http://cart:80"}}';
  const { objects } =
    outlineOf(`${app('sync').replace('containers:', 'volumes: [{name: a, configMap: {name: code}}], $&').replace('name: main', '$&, volumeMounts: [{name: a, mountPath: /a}]')}
{apiVersion: v1, kind: ConfigMap, metadata: {name: code}, data: {sync.py: ${JSON.stringify(script)}}}
---${app('files')}${app('cart')}`);
  const placed = objects.map((one) => ({ ...one, metadata: { ...one.metadata, namespace: 'default' } }));
  const [found] = foundIn({ objects: placed, cluster: empty, served: new Map() }, (known) => [
    { calls: known.calls.length, doubtful: [...doubtsOf(known).doubtful] },
  ]);
  expect(found).toEqual({ calls: 2, doubtful: [expect.stringMatching(/cart$/)] });
});

it('warns of a key that occurs twice', () => {
  const files = { 'k8s/all.yaml': `${app('web')}${app('api').replace('spec:\n', '$&  replicas: 2\n  replicas: 1\n')}` };
  expect(planImport(empty, { name: 'shop', files }, {}).omissions).toEqual([
    { why: 'repeated-key', path: 'k8s/all.yaml', line: 19, detail: 'replicas' },
  ]);
});

it('notes a remote base on a workload, without its credentials, until an import has it', () => {
  const remote = 'https://me:token@github.com/acme/flows/base/controller?ref=v1';
  const files = { 'web.yaml': app('web'), 'kustomization.yaml': `resources: [web.yaml, "${remote}"]` };
  const { cluster } = imported(files);
  const noted = (): unknown =>
    cluster.get('Deployment', 'default', 'web')?.metadata.annotations?.['kube-orrery/left-out'];
  expect(noted()).toBe('flows/controller');
  runImport(stepHostOf(cluster), planImport(cluster, { name: 'shop', files: { 'web.yaml': app('web') } }, {}), true);
  expect(noted()).toBeUndefined();
});
