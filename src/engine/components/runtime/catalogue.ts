import { part } from '../../kernel/parts.ts';
import { OWN_PREFIX, sentenceOf } from '../../os/shell/assumptions.ts';
import { COURSE_IMAGES } from './course-images.ts';
import { GO, type Image, make, type Row } from './image.ts';
import { NGINX, OFFICIAL_IMAGES, SHELL_ONLY } from './official-images.ts';
import { BOOTCAMP, ECHO, ECHO_BASIC, HEALTH, HELLO_APP, HOSTNAME, LIVENESS, NGINX_HELLO, PODINFO } from './routes.ts';
import { nginxFiles } from './software/nginx-files.ts';

const REDIS_LOGS = OFFICIAL_IMAGES.redis?.logs ?? [];

const BOOTCAMP_APP: Row = {
  versions: '2.0',
  sizeMB: 80,
  system: 'debian',
  tools: ['curl', 'wget', 'ps'],
  cmd: ['node', 'server.js'],
  files: { '/server.js': '// In this model a description of what the server answers stands in for its code.\n' },
  ports: [8080],
  routes: BOOTCAMP,
  memoryMiB: 30,
  logs: ['Kubernetes Bootcamp App Started At: {iso} | Running On:  {hostname} ', ''],
};

const PODINFO_APP: Row = {
  versions: '6.9.4',
  sizeMB: 32,
  system: 'alpine',
  tools: ['curl', 'podcli'],
  user: '100',
  cmd: ['./podinfo'],
  ports: [9898, 9797, 9999],
  grpc: [9999],
  routes: PODINFO,
  memoryMiB: 16,
  logs: ['{"level":"info","ts":"{iso}","msg":"Starting podinfo","version":"{version}"}'],
};

const ECHO_BASIC_APP: Row = {
  ...GO,
  entrypoint: ['/echo-basic'],
  portVariable: 'HTTP_PORT',
  ports: [3000],
  routes: ECHO_BASIC,
};

const controller = (component: string, program: string, ...ports: number[]): Row => ({
  ...GO,
  sizeMB: 30,
  memoryMiB: 40,
  onTerm: 0,
  user: '65532',
  entrypoint: [program],
  component,
  ports,
  routes: HEALTH,
});
const MULTITOOL: Row = {
  ...NGINX,
  system: 'alpine',
  sizeMB: 16,
  versions: '',
  http: undefined,
  tools: ['bash', 'curl', 'dig'],
  routes: [{ body: 'Network MultiTool (with NGINX) - {hostname} - {ip}\n' }],
};
const QUOTES: Row = { sizeMB: 60, tools: ['curl'], cmd: ['quotes'], ports: [5000], isStandIn: true };
const NGINX_GATEWAY = controller('nginx-gateway', '/usr/bin/gateway', 8081, 8443, 9113);
const NGINX_PROXY: Row = { sizeMB: 30, user: '101', entrypoint: ['/agent/start'], ports: [8081, 9113], isProxy: true };

const ROWS: Record<string, Row> = {
  ...OFFICIAL_IMAGES,
  ...COURSE_IMAGES,
  'nginxinc/nginx-unprivileged': { ...NGINX, files: nginxFiles(8080, false), ports: [8080], user: '101' },
  'registry.k8s.io/nginx-slim': { ...NGINX, sizeMB: 28, versions: '0.27', entrypoint: [] },
  'bprashanth/nginxhttps': { ...NGINX, versions: '1.0', entrypoint: [] },
  'bitnami/nginx': { ...NGINX, files: nginxFiles(8080, false), ports: [8080], user: '1001', versions: '' },
  'bitnami/apache': {
    sizeMB: 70,
    user: '1001',
    cmd: ['run.sh'],
    ports: [8080],
    routes: [{ path: '/', body: '<html><body><h1>It works!</h1></body></html>\n' }],
  },
  'praqma/network-multitool': MULTITOOL,
  'wbitt/network-multitool': MULTITOOL,
  'ghcr.io/eficode-academy/network-multitool': MULTITOOL,
  'ghcr.io/eficode-academy/quotes-flask-frontend': { ...QUOTES, routes: [{ body: '<h1>Programming Quotes</h1>\n' }] },
  'ghcr.io/eficode-academy/quotes-flask-backend': { ...QUOTES, routes: [{ body: 'Hello from the backend!' }] },
  'bmuschko/nodejs-hello-world': { sizeMB: 50, cmd: ['node'], ports: [3000], routes: [{ body: 'Hello World\n' }] },
  'bmuschko/web-app': {
    sizeMB: 50,
    cmd: ['node'],
    ports: [3000],
    routes: [
      {
        calls: 'mysql://{env.DB_USER}:{env.DB_PASSWORD}@{env.DB_HOST}',
        body: 'Successfully connected to database!',
        failure: 'Failed to connect to database: {response}',
      },
    ],
  },
  'nginxdemos/hello': {
    ...NGINX,
    system: 'alpine',
    sizeMB: 17,
    http: undefined,
    routes: [{ body: 'Server address: {ip}:80\nServer name: {hostname}\nDate: {iso}\nURI: {path}\n' }],
    versions: '0.4',
  },
  'registry.k8s.io/redis': {
    sizeMB: 40,
    logs: REDIS_LOGS,
    programs: ['redis-server'],
    cmd: ['redis-server'],
    ports: [6379],
    speaks: 'redis',
    memoryMiB: 10,
  },
  'gcr.io/google-samples/cassandra': {
    sizeMB: 130,
    versions: '14.0',
    cmd: ['/run.sh'],
    ports: [9042],
    notHttp: [9042],
    startMs: 15000,
    memoryMiB: 900,
  },
  'registry.k8s.io/kubernetes-zookeeper': {
    sizeMB: 100,
    cmd: ['start-zookeeper'],
    files: { '/opt/zookeeper/bin/zookeeper-ready': '' },
    accounts: { zookeeper: 1000 },
    ports: [2181],
    startMs: 3000,
    memoryMiB: 200,
  },
  'gcr.io/google-samples/xtrabackup': { sizeMB: 95, cmd: ['bash'] },
  'registry.k8s.io/busybox': { ...SHELL_ONLY, system: 'busybox', sizeMB: 0.7, versions: '1.37' },
  'curlimages/curl': {
    ...SHELL_ONLY,
    system: 'alpine',
    user: 'curl_user',
    sizeMB: 9,
    entrypoint: ['/entrypoint.sh'],
    cmd: ['curl'],
    versions: '7.88 8.17',
  },
  'quay.io/crio/artifact': {
    sizeMB: 0.001,
    hasShell: false,
    isArtifact: true,
    files: { '/dir/file': '1\n', '/file': '2\n' },
  },
  'radial/busyboxplus': SHELL_ONLY,
  'nicolaka/netshoot': { ...SHELL_ONLY, sizeMB: 200, cmd: ['zsh'], versions: '0.14' },
  'williamyeh/hey': { ...SHELL_ONLY, sizeMB: 4, entrypoint: ['/hey'], cmd: [] },
  'jordi/ab': { ...SHELL_ONLY, system: 'alpine', sizeMB: 4, entrypoint: ['/usr/bin/ab'], cmd: [] },
  'bretfisher/httping': { ...SHELL_ONLY, sizeMB: 35, entrypoint: ['httping'], cmd: [] },
  'polinux/stress': { ...SHELL_ONLY, sizeMB: 4, cmd: ['stress'], programs: ['stress'] },
  'vish/stress': {
    ...GO,
    sizeMB: 1.5,
    entrypoint: ['/stress'],
    programs: ['stress'],
    logs: ['Allocating "0" memory, in "4Ki" chunks, with a 1ms sleep between allocations', 'Allocated "0" memory'],
  },
  'registry.k8s.io/stress': { ...GO, sizeMB: 1.5, entrypoint: ['/stress'], programs: ['stress'] },
  'registry.k8s.io/echoserver': {
    ...NGINX,
    sizeMB: 45,
    versions: '1.10',
    entrypoint: [],
    ports: [8080],
    http: undefined,
    routes: ECHO,
    logs: ['Generating self-signed cert', 'Starting nginx'],
  },
  'kicbase/echo-server': {
    ...GO,
    portVariable: 'PORT',
    sizeMB: 2.3,
    entrypoint: ['/bin/echo-server'],
    ports: [8080],
    routes: [
      {
        body: 'Request served by {hostname}\n\nHTTP/1.1 {method} {path}\n\n{headerLines}\n',
        log: '{client} | {method} {path}',
      },
    ],
    logs: ['Echo server listening on port 8080.'],
  },
  'ealen/echo-server': {
    portVariable: 'PORT',
    sizeMB: 38,
    cmd: ['node'],
    ports: [80],
    routes: [
      {
        body: '{"host":{"hostname":"{host}","ip":"::ffff:{clientIP}"},"http":{"method":"{method}","originalUrl":"{path}"},"environment":{"HOSTNAME":"{hostname}"}}',
      },
    ],
  },
  'traefik/whoami': {
    ...GO,
    portVariable: 'WHOAMI_PORT_NUMBER',
    sizeMB: 2.9,
    entrypoint: ['/whoami'],
    ports: [80],
    routes: [
      {
        body: 'Hostname: {hostname}\nIP: 127.0.0.1\nIP: {ip}\nRemoteAddr: {client}\n{method} {path} HTTP/1.1\n{headerLines}\n\n',
      },
    ],
    logs: ['{time} Starting up on port 80'],
  },
  'hashicorp/http-echo': {
    ...GO,
    sizeMB: 3,
    entrypoint: ['/http-echo'],
    isStandIn: false,
    ports: [5678],
    logs: ['{time} [INFO] server is listening on :5678'],
  },
  'gcr.io/google-samples/hello-app': {
    ...GO,
    portVariable: 'PORT',
    versions: '1.0 2.0',
    entrypoint: ['./hello-app'],
    ports: [8080],
    routes: HELLO_APP,
    logs: ['{time} Server listening on port 8080'],
  },
  'us-docker.pkg.dev/google-samples/containers/gke/hello-app': {
    ...GO,
    portVariable: 'PORT',
    versions: '1.0 2.0',
    entrypoint: ['./hello-app'],
    ports: [8080],
    routes: HELLO_APP,
    logs: ['{time} Server listening on port 8080'],
  },
  'gcr.io/google-samples/node-hello': {
    sizeMB: 260,
    versions: '1.0',
    cmd: ['node', 'server.js'],
    ports: [8080],
    routes: [{ body: 'Hello Kubernetes!' }],
    memoryMiB: 30,
  },
  'gcr.io/google-samples/kubernetes-bootcamp': BOOTCAMP_APP,
  'jocatalin/kubernetes-bootcamp': BOOTCAMP_APP,
  'stefanprodan/podinfo': PODINFO_APP,
  'ghcr.io/stefanprodan/podinfo': PODINFO_APP,
  'dgkanatsios/simpleapp': {
    sizeMB: 25,
    cmd: ['simpleapp'],
    ports: [8080],
    routes: [{ body: 'Hello world from {hostname} and version 2.0' }],
  },
  'gcr.io/google-samples/gb-frontend': { sizeMB: 150, cmd: ['apache2-foreground'], ports: [80], memoryMiB: 30 },
  'us-docker.pkg.dev/google-samples/containers/gke/gb-frontend': {
    sizeMB: 150,
    cmd: ['apache2-foreground'],
    ports: [80],
    memoryMiB: 30,
  },
  'gcr.io/google_samples/gb-redis-follower': {
    sizeMB: 38,
    isStandIn: true,
    cmd: ['redis-server'],
    programs: ['redis-server'],
    ports: [6379],
    speaks: 'redis',
  },
  'us-docker.pkg.dev/google-samples/containers/gke/gb-redis-follower': {
    sizeMB: 38,
    isStandIn: true,
    cmd: ['redis-server'],
    ports: [6379],
    speaks: 'redis',
  },
  'gcr.io/kuar-demo/kuard-amd64': { ...GO, entrypoint: ['/kuard'], isStandIn: true, ports: [8080], routes: HEALTH },
  'paulbouwer/hello-kubernetes': {
    portVariable: 'PORT',
    sizeMB: 40,
    cmd: ['npm', 'start'],
    ports: [8080],
    memoryMiB: 40,
  },
  'registry.k8s.io/hpa-example': {
    answerCpuMs: 8,
    sizeMB: 180,
    cmd: ['apache2-foreground'],
    ports: [80],
    routes: [{ body: 'OK!' }],
    memoryMiB: 12,
    cpuMillis: 1,
  },
  'registry.k8s.io/goproxy': { ...GO, sizeMB: 4.4, entrypoint: ['/goproxy'], ports: [8080], versions: '0.1' },
  'registry.k8s.io/liveness': {
    ...GO,
    sizeMB: 2,
    entrypoint: ['/server'],
    programs: ['server'],
    ports: [8080],
    routes: LIVENESS,
  },
  'registry.k8s.io/serve_hostname': { ...GO, entrypoint: ['/serve_hostname'], ports: [9376], routes: HOSTNAME },
  'registry.k8s.io/fluentd-gcp': { sizeMB: 180, cmd: ['/run.sh'], isStandIn: true, memoryMiB: 90, versions: '1.40' },
  'fluent/fluentd': {
    sizeMB: 20,
    cmd: ['fluentd'],
    isStandIn: true,
    programs: ['fluentd'],
    memoryMiB: 60,
    versions: '1.19',
    startMs: 1500,
  },
  'quay.io/fluentd_elasticsearch/fluentd': {
    sizeMB: 60,
    cmd: ['/entrypoint.sh'],
    isStandIn: true,
    memoryMiB: 110,
    versions: '2.8 3.4 4.7 5.0',
    startMs: 2500,
    logs: ['{iso} [info]: fluentd worker is now running worker=0'],
  },
  'fluent/fluent-bit': {
    ...GO,
    sizeMB: 32,
    entrypoint: ['/fluent-bit/bin/fluent-bit'],
    ports: [2020],
    memoryMiB: 20,
    versions: '4.2',
  },
  'quay.io/prometheus/node-exporter': {
    ...GO,
    user: 'nobody',
    entrypoint: ['/bin/node_exporter'],
    ports: [9100],
    versions: '1.10',
  },
  'registry.k8s.io/metrics-server/metrics-server': {
    ...GO,
    sizeMB: 20,
    user: '65534',
    entrypoint: ['/metrics-server'],
    component: 'metrics-server',
    logs: ['{klog} secure_serving.go:211] Serving securely on [::]:10250'],
    ports: [10250],
    tls: [10250],
    memoryMiB: 30,
    versions: '0.8',
  },
  'orrery.local/gateway-controller': controller('gateway-controller', '/gateway-controller', 8081),
  'envoyproxy/gateway': controller('envoy-gateway', '/usr/local/bin/envoy-gateway', 8081, 9443, 18000, 19001),
  'envoyproxy/envoy': {
    sizeMB: 35,
    memoryMiB: 30,
    user: '65532',
    entrypoint: ['envoy'],
    ports: [19001, 19003],
    isProxy: true,
  },
  'ghcr.io/nginx/nginx-gateway-fabric': NGINX_GATEWAY,
  'ghcr.io/nginxinc/nginx-gateway-fabric': NGINX_GATEWAY,
  'ghcr.io/nginx/nginx-gateway-fabric/nginx': NGINX_PROXY,
  'ghcr.io/nginxinc/nginx-gateway-fabric/nginx': NGINX_PROXY,
  'quay.io/metallb/controller': controller('metallb-controller', '/controller', 7472, 9120, 9443, 17472),
  'quay.io/metallb/speaker': controller('metallb-speaker', '/speaker', 7472, 7946, 9120, 17472),
  'registry.k8s.io/gateway-api/conformance/echo-basic': ECHO_BASIC_APP,
  'registry.k8s.io/gateway-api/echo-basic': ECHO_BASIC_APP,
  'gcr.io/k8s-staging-gateway-api/echo-basic': ECHO_BASIC_APP,
  'nginxdemos/nginx-hello': { sizeMB: 17, user: '101', cmd: ['hello'], ports: [8080], routes: NGINX_HELLO },
  'registry.k8s.io/ingress-nginx/controller': {
    sizeMB: 110,
    cmd: ['/nginx-ingress-controller'],
    ports: [80, 443, 8443, 10254],
    tls: [443, 8443],
    routes: HEALTH,
    memoryMiB: 90,
    startMs: 2500,
    versions: '0.51 1.15',
    component: 'ingress-nginx',
    logs: [
      'NGINX Ingress controller',
      '  Release:       v{version}',
      '{klog} nginx.go:271] "Starting NGINX Ingress controller"',
    ],
  },
};

/** Images whose entry point is known to be kubectl, also in a mirror. Of others with such a name that is not known. */
const STARTS_KUBECTL =
  /(^|\/)((bitnami(legacy)?|alpine|rancher|d3fk|registry\.k8s\.io)\/|lachlanevenson\/k8s-)kubectl$/;

function toolboxRow(name: string): Row | undefined {
  const row = { ...SHELL_ONLY, sizeMB: 20, tools: ['kubectl'] };
  // Nixery builds an image from the packages in its path, and gives it no entry point.
  const [registry, ...packages] = name.split('/');
  if (registry === 'nixery.dev')
    return { ...row, tools: packages, hasShell: packages.some((one) => /^(shell|bash|busybox)/.test(one)) };
  if (!STARTS_KUBECTL.test(name)) return name === 'alpine/k8s' ? row : undefined;
  const hasShell = !/(rancher|d3fk|k8s\.io)\/kubectl$/.test(name);
  return { ...row, hasShell, entrypoint: ['kubectl'], cmd: [], ...(name.includes('bitnami') && { user: '1001' }) };
}

const OF_WORKSHOPS = /^(dockercoins\/|(haproxy|jpetazzo\/color)$)/;

/** The image of an application that Kubernetes' documentation uses, by its short name. */
export function catalogueImage(name: string): Image | undefined {
  const owner = name.startsWith('registry.k8s.io/e2e-test-images/')
    ? 'agnhost'
    : OF_WORKSHOPS.test(name) && 'workshop-images';
  const rows = owner ? part(owner).images : ROWS;
  if (name.startsWith('gcr.io/distroless/nodejs')) return make(name, DISTROLESS_NODE, true);
  const row = Object.hasOwn(rows, name) ? rows[name] : toolboxRow(name);
  return row && make(name, owner ? row : announced(name, row), true);
}

/** Source: GoogleContainerTools/distroless nodejs/ */
const DISTROLESS_NODE: Row = { sizeMB: 52, hasShell: false, entrypoint: ['/nodejs/bin/node'], tools: ['node'] };

/** A server of which the catalogue knows only the ports is a stand-in, and its log begins by saying so. */
function announced(name: string, row: Row): Row {
  const { ports = [], routes, http, speaks, component, isProxy, logs = [] } = row;
  const { isStandIn = ports.length > 0 && !(routes || http || speaks || component || isProxy) } = row;
  if (!isStandIn) return row;
  const does = ports.length > 0 ? `listens on port ${ports.join(', ')}` : 'keeps running';
  const assumption = {
    unknown: `the program of the image ${name}`,
    outcome: `a stand-in ${does}, without the real files, answers and log`,
  };
  return { ...row, logs: [OWN_PREFIX + sentenceOf(assumption), ...logs] };
}
