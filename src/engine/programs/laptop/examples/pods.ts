import { encodeBase64 } from '../../../api/base64.ts';
import { type Examples, listens, mounts, needs, object, pod, runs, script, variables, volume } from './builders.ts';

const HTML = '/usr/share/nginx/html';
const BUSYBOX = 'registry.k8s.io/busybox:1.27.2';
const AGNHOST = 'registry.k8s.io/e2e-test-images/agnhost';
const IF_NOT_PRESENT = { imagePullPolicy: 'IfNotPresent' };
const ONCE = { restartPolicy: 'Never' };
const LIVENESS = { labels: { test: 'liveness' } };
const SPECIAL = { name: 'special-config' };
const GUARANTEED = { cpu: '700m', memory: '200Mi' };
const ON_SSD = { nodeSelectorTerms: [{ matchExpressions: [{ key: 'disktype', operator: 'In', values: ['ssd'] }] }] };

const every = (periodSeconds: number, initialDelaySeconds = periodSeconds): object => ({
  initialDelaySeconds,
  periodSeconds,
});
const tcpProbe = { tcpSocket: { port: 8080 }, ...every(10, 15) };

/** `cpu-demo` with the container `cpu-demo-ctr`, and their like. */
const demo = (name: string, namespace: string, image: string, container?: object): readonly object[] => [
  pod(name, runs(`${name}-ctr`, image, container), { namespace }),
];
const memory = (name: string, request: string, limit: string, used: string): readonly object[] =>
  demo(name, 'mem-example', 'polinux/stress', {
    ...needs({ memory: request }, { memory: limit }),
    command: ['stress'],
    args: ['--vm', '1', '--vm-bytes', used, '--vm-hang', '1'],
  });
const reader = (command: string, container: object, spec?: object): readonly object[] => [
  pod(
    'dapi-test-pod',
    runs('test-container', BUSYBOX, { command: script(command), ...container }, { ...ONCE, ...spec }),
  ),
];

export const PODS: Examples = {
  'pods/simple-pod': [pod('nginx', runs('nginx', 'nginx:1.14.2', listens(80)))],
  'pods/pod-nginx': [
    pod('nginx', runs('nginx', 'nginx', IF_NOT_PRESENT, { nodeSelector: { disktype: 'ssd' } }), {
      labels: { env: 'test' },
    }),
  ],
  'pods/pod-nginx-required-affinity': [
    pod(
      'nginx',
      runs('nginx', 'nginx', IF_NOT_PRESENT, {
        affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: ON_SSD } },
      }),
    ),
  ],
  'pods/commands': [
    pod(
      'command-demo',
      runs(
        'command-demo-container',
        'debian',
        { command: ['printenv'], args: ['HOSTNAME', 'KUBERNETES_PORT'] },
        { restartPolicy: 'OnFailure' },
      ),
      { labels: { purpose: 'demonstrate-command' } },
    ),
  ],
  'pods/two-container-pod': [
    pod('two-containers', {
      ...ONCE,
      ...volume('shared-data'),
      containers: [
        { name: 'nginx-container', image: 'nginx', ...mounts('shared-data', HTML) },
        {
          name: 'debian-container',
          image: 'debian',
          ...mounts('shared-data', '/pod-data'),
          command: ['/bin/sh'],
          args: ['-c', 'echo Hello from the debian container > /pod-data/index.html'],
        },
      ],
    }),
  ],
  'pods/probe/exec-liveness': [
    pod(
      'liveness-exec',
      runs('liveness', BUSYBOX, {
        args: script('touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'),
        livenessProbe: { exec: { command: ['cat', '/tmp/healthy'] }, ...every(5) },
      }),
      LIVENESS,
    ),
  ],
  'pods/probe/http-liveness': [
    pod(
      'liveness-http',
      runs('liveness', `${AGNHOST}:2.40`, {
        args: ['liveness'],
        livenessProbe: {
          httpGet: { path: '/healthz', port: 8080, httpHeaders: [{ name: 'Custom-Header', value: 'Awesome' }] },
          ...every(3),
        },
      }),
      LIVENESS,
    ),
  ],
  'pods/probe/tcp-liveness-readiness': [
    pod(
      'goproxy',
      runs('goproxy', 'registry.k8s.io/goproxy:0.1', {
        ...listens(8080),
        readinessProbe: tcpProbe,
        livenessProbe: tcpProbe,
      }),
      { labels: { app: 'goproxy' } },
    ),
  ],
  'pods/resource/memory-request-limit': memory('memory-demo', '100Mi', '200Mi', '150M'),
  'pods/resource/memory-request-limit-2': memory('memory-demo-2', '50Mi', '100Mi', '250M'),
  'pods/resource/memory-request-limit-3': memory('memory-demo-3', '1000Gi', '1000Gi', '150M'),
  'pods/resource/cpu-request-limit': demo('cpu-demo', 'cpu-example', 'vish/stress', {
    ...needs({ cpu: '0.5' }, { cpu: '1' }),
    args: ['-cpus', '2'],
  }),
  'pods/qos/qos-pod': demo('qos-demo', 'qos-example', 'nginx', needs(GUARANTEED, GUARANTEED)),
  'pods/qos/qos-pod-2': demo('qos-demo-2', 'qos-example', 'nginx', needs({ memory: '100Mi' }, { memory: '200Mi' })),
  'pods/qos/qos-pod-3': demo('qos-demo-3', 'qos-example', 'nginx'),
  'pods/storage/redis': [
    pod('redis', runs('redis', 'redis', mounts('redis-storage', '/data/redis'), volume('redis-storage'))),
  ],
  'pods/storage/pv-pod': [
    pod(
      'task-pv-pod',
      runs(
        'task-pv-container',
        'nginx',
        { ...listens(80, 'http-server'), ...mounts('task-pv-storage', HTML) },
        volume('task-pv-storage', { persistentVolumeClaim: { claimName: 'task-pv-claim' } }),
      ),
    ),
  ],
  'pods/inject/envars': [
    pod(
      'envar-demo',
      runs(
        'envar-demo-container',
        'gcr.io/google-samples/hello-app:2.0',
        variables({ DEMO_GREETING: 'Hello from the environment', DEMO_FAREWELL: 'Such a sweet sorrow' }),
      ),
      { labels: { purpose: 'demonstrate-envars' } },
    ),
  ],
  'pods/inject/secret': [
    object('v1', 'Secret', 'test-secret', {
      data: { username: encodeBase64('my-app'), password: encodeBase64('39528$vdg7Jb') },
    }),
  ],
  'pods/inject/secret-pod': [
    pod(
      'secret-test-pod',
      runs(
        'test-container',
        'nginx',
        { volumeMounts: [{ name: 'secret-volume', mountPath: '/etc/secret-volume', readOnly: true }] },
        volume('secret-volume', { secret: { secretName: 'test-secret' } }),
      ),
    ),
  ],
  'pods/security/security-context': [
    pod(
      'security-context-demo',
      runs(
        'sec-ctx-demo',
        'busybox:1.28',
        {
          command: ['sh', '-c', 'sleep 1h'],
          ...mounts('sec-ctx-vol', '/data/demo'),
          securityContext: { allowPrivilegeEscalation: false },
        },
        {
          securityContext: { runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000, supplementalGroups: [4000] },
          ...volume('sec-ctx-vol'),
        },
      ),
    ),
  ],
  'configmap/configmap-multikeys': [
    object(
      'v1',
      'ConfigMap',
      SPECIAL.name,
      { data: { SPECIAL_LEVEL: 'very', SPECIAL_TYPE: 'charm' } },
      { namespace: 'default' },
    ),
  ],
  'pods/pod-configmap-envFrom': reader('env', { envFrom: [{ configMapRef: SPECIAL }] }),
  'pods/pod-configmap-volume': reader(
    'ls /etc/config/',
    mounts('config-volume', '/etc/config'),
    volume('config-volume', { configMap: SPECIAL }),
  ),
  'application/shell-demo': [
    pod(
      'shell-demo',
      runs('nginx', 'nginx', mounts('shared-data', HTML), {
        ...volume('shared-data'),
        hostNetwork: true,
        dnsPolicy: 'Default',
      }),
    ),
  ],
  'debug/counter-pod': [
    pod(
      'counter',
      runs('count', 'busybox:1.28', {
        args: script('i=0; while true; do echo "$i: $(date)"; i=$((i+1)); sleep 1; done'),
      }),
    ),
  ],
  'admin/dns/dnsutils': [
    pod('dnsutils', runs('dnsutils', `${AGNHOST}:2.39`, IF_NOT_PRESENT, { restartPolicy: 'Always' }), {
      namespace: 'default',
    }),
  ],
  'admin/resource/memory-defaults': [
    object('v1', 'LimitRange', 'mem-limit-range', {
      spec: { limits: [{ type: 'Container', default: { memory: '512Mi' }, defaultRequest: { memory: '256Mi' } }] },
    }),
  ],
  'admin/resource/quota-mem-cpu': [
    object('v1', 'ResourceQuota', 'mem-cpu-demo', {
      spec: { hard: { 'requests.cpu': '1', 'requests.memory': '1Gi', 'limits.cpu': '2', 'limits.memory': '2Gi' } },
    }),
  ],
};
