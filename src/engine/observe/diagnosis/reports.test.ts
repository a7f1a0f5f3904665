// @module-tag slow

/** Mistakes that people have reported in public, rebuilt with images that the model knows. */
import { it } from 'vitest';
import { app, expectNamed, job, type Mistake, object, script, service } from '../../testing/first-apply.ts';

const NGINX = 'image: nginx:1.27';
const claim = (spec: string, mode = 'ReadWriteOnce'): string =>
  object(
    'PersistentVolumeClaim',
    'data',
    `spec: { accessModes: [${mode}], resources: { requests: { storage: 1Gi } }, ${spec} }`,
  ) +
  app(
    `${NGINX}, volumeMounts: [{ name: data, mountPath: /data }]`,
    'volumes: [{ name: data, persistentVolumeClaim: { claimName: data } }]',
  );
const volume = (spec: string): string =>
  object(
    'PersistentVolume',
    'disk',
    `spec: { accessModes: [ReadWriteOnce], capacity: { storage: 1Gi }, hostPath: { path: /mnt/disk }, ${spec} }`,
  );
const CONTROLLER = 'kubectl apply -f ~/examples/install/ingress-nginx.yaml';
const ingress = (port: number, more = '', name = 'in'): string =>
  object(
    'Ingress networking.k8s.io/v1',
    name,
    `spec: { ingressClassName: nginx, rules: [{ http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { number: ${port} } } } }] } }], ${more} }`,
  );
const CERTIFICATE = 'openssl req -x509 -nodes -newkey rsa:2048 -keyout tls.key -out tls.crt -subj /CN=app.test';
const TLS_SITE =
  'server { listen 443 ssl; ssl_certificate /tls/tls.crt; ssl_certificate_key /tls/tls.key; root /usr/share/nginx/html; }';
const SECURE_WEB =
  object('ConfigMap', 'site', `data: { site.conf: ${JSON.stringify(TLS_SITE)} }`) +
  app(
    `${NGINX}, volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }, { name: tls, mountPath: /tls }]`,
    'volumes: [{ name: site, configMap: { name: site } }, { name: tls, secret: { secretName: tls } }]',
  ) +
  service('web', 443);
const SECRET = 'kubectl create secret tls tls --key=tls.key --cert=tls.crt';

/** By the repository and the number of the issue on GitHub. */
const REPORTS: Record<string, Mistake> = {
  'subfuzion/voting-app 11: a probe with a tool that the image lacks': {
    steps: [app('image: redis:7, readinessProbe: { exec: { command: [curl, localhost] } }')],
    names: ['curl', 'not found'],
  },
  'armadaproject/armada 250: a probe of localhost': {
    steps: [app(`${NGINX}, readinessProbe: { httpGet: { host: localhost, port: 80 } }`)],
    names: [/host:? localhost/],
  },
  'YOURLS/charts 76: a probe with HTTPS': {
    steps: [app(`${NGINX}, readinessProbe: { httpGet: { scheme: HTTPS, port: 80 } }`)],
    names: [/scheme:? HTTPS/],
  },
  'sidpalas/devops-directive-kubernetes-course 7: a volume of another class': {
    steps: [volume('') + claim('volumeName: disk')],
    names: ['storageClassName', 'standard', 'disk'],
  },
  'kubernetes-sigs/sig-storage-local-static-provisioner 147: a block volume': {
    steps: [volume('storageClassName: local, volumeMode: Block') + claim('storageClassName: local')],
    names: ['volumeMode', 'Block'],
  },
  'openebs/openebs 3280: a volumeName that nothing has': {
    steps: [claim('volumeName: mine')],
    names: ['volumeName', 'mine'],
  },
  'storageos/charts 89: ReadWriteMany from a provisioner without it': {
    steps: [claim('', 'ReadWriteMany')],
    names: ['ReadWriteMany'],
  },
  'openebs/openebs 2562: a provisioner that does nothing': {
    steps: [
      object('StorageClass storage.k8s.io/v1', 'fast', 'provisioner: openebs.io/local') +
        claim('storageClassName: fast'),
    ],
    names: ['openebs.io/local'],
  },
  'influxdata/helm-charts 336: a postStart hook that fails': {
    steps: [app(`${NGINX}, lifecycle: { postStart: { exec: { command: [cp, /seed/a, /tmp] } } }`)],
    waitMs: 45_000,
    names: [/postStart/i, '/seed/a'],
  },
  'kubernetes/kubernetes 64056: a sidecar that keeps a Job from completing': {
    steps: [job(`image: busybox, command: ['true'] }, { name: proxy, ${NGINX}`)],
    waitMs: 120_000,
    names: ['Job task', 'proxy'],
  },
  'keptn-contrib/job-executor-service 170: an emptyDir that is too small': {
    steps: [
      app(
        `image: busybox, ${script('dd if=/dev/zero of=/work/big bs=1M count=32; sleep 9999')}, volumeMounts: [{ name: work, mountPath: /work }]`,
        'terminationGracePeriodSeconds: 1, volumes: [{ name: work, emptyDir: { sizeLimit: 20Mi } }]',
      ),
    ],
    waitMs: 150_000,
    names: ['work', '20Mi'],
  },
  'kubernetes/ingress-nginx 1301: a certificate in another namespace': {
    steps: [
      CONTROLLER,
      `${CERTIFICATE} && ${SECRET} -n ingress-nginx`,
      app(NGINX) + service('web', 80) + ingress(80, 'tls: [{ secretName: tls }]'),
    ],
    names: ['Secret tls', 'namespace ingress-nginx'],
  },
  'JiRaska/open-bank-oss 3476: a backend in another namespace': {
    steps: [
      CONTROLLER,
      object('Namespace', 'shop') + app(NGINX) + service('web', 80) + ingress(80, '', 'in, namespace: shop'),
    ],
    names: ['Service shop/web', 'namespace default'],
  },
  'passbolt/charts-passbolt 39: a backend that speaks HTTPS': {
    steps: [CONTROLLER, `${CERTIFICATE} && ${SECRET}`, SECURE_WEB + ingress(443)],
    users: 'Service/ingress-nginx/ingress-nginx-controller',
    names: ['backend-protocol'],
  },
  'kubernetes-hy/kubernetes-hy.github.io 37: a serviceName of another Service': {
    steps: [
      app('image: redis:7', '', 'cache')
        .replace('Deployment', 'StatefulSet')
        .replace('spec: {', 'spec: { serviceName: cache,') +
        object('Service', 'cache-svc', 'spec: { clusterIP: None, selector: { app: cache }, ports: [{ port: 6379 }] }'),
      job('image: redis:7, command: [redis-cli, -h, cache-0.cache-svc, ping]'),
    ],
    names: ['serviceName'],
  },
};

const LOCAL = object(
  'StorageClass storage.k8s.io/v1',
  'local',
  'provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer',
);

/** Other mistakes of the same kinds. */
const SIBLINGS: Record<string, Mistake> = {
  'a probe of a server that listens only on localhost': {
    steps: [app('image: redis:7, args: [--bind, 127.0.0.1], readinessProbe: { tcpSocket: { port: 6379 } }')],
    names: ['only at 127.0.0.1'],
  },
  'an HTTP probe of a database': {
    steps: [app('image: redis:7, readinessProbe: { httpGet: { port: 6379 } }')],
    names: ['answers in HTTP'],
  },
  'a plain probe of a port with TLS': {
    steps: [
      `${CERTIFICATE} && ${SECRET}`,
      SECURE_WEB.replace(NGINX, `${NGINX}, readinessProbe: { httpGet: { port: 443 } }`),
    ],
    names: ['scheme: HTTP,', 'expects TLS'],
  },
  'a class without any volume': {
    steps: [LOCAL + claim('storageClassName: local')],
    names: ['StorageClass local', 'no provisioner'],
  },
  'a volume without the class': {
    steps: [LOCAL + volume('') + claim('storageClassName: local')],
    names: ['storageClassName: local', 'storageClassName: ""'],
  },
  'a volume without the labels': {
    steps: [
      LOCAL +
        volume('storageClassName: local') +
        claim('storageClassName: local, selector: { matchLabels: { tier: fast } }'),
    ],
    names: ['selector: tier=fast', 'disk'],
  },
  'no mistake in a volume that fits': {
    steps: [LOCAL + volume('storageClassName: local') + claim('storageClassName: local')],
    names: [],
  },
  'no mistake in a Job whose second container takes longer': {
    steps: [job(`image: busybox, command: ['true'] }, { name: slow, image: busybox, command: [sleep, '600']`)],
    waitMs: 120_000,
    names: [],
  },
};

it.each(Object.entries({ ...REPORTS, ...SIBLINGS }))('%s', (_, mistake) => expectNamed(mistake));
