// @module-tag slow

/** A container that fails from its first start: the finding names the field behind the line of its log. */
import { expect, it } from 'vitest';
import { perform } from '../../index.ts';
import {
  app,
  clusterWith,
  expectNamed,
  job,
  type Mistake,
  object,
  script,
  service,
} from '../../testing/first-apply.ts';

const files = (data: object): string => object('ConfigMap', 'extra', `data: ${JSON.stringify(data)}`);
const mounting = (container: string, mount: string, volume = 'configMap: { name: extra }', pod = ''): string =>
  app(`${container}, volumeMounts: [{ name: vol, ${mount} }]`, `volumes: [{ name: vol, ${volume} }], ${pod}`);
const NGINX = 'image: nginx:1.27';
const BUSYBOX = 'image: busybox:1.36';
const POSTGRES = 'image: postgres:17, env: [{ name: POSTGRES_PASSWORD, value: tulip }]';
const RUN = files({ 'run.sh': '#!/bin/sh\nsleep 9999\n' });
const SITE = files({ 'site.conf': 'server { listen 80; }' });
const probed = (container: string, probe: string, kind = 'liveness'): string =>
  app(`${container}, ${kind}Probe: { periodSeconds: 2, ${probe} }`, 'terminationGracePeriodSeconds: 1');
const SLOW = object(
  'ConfigMap',
  'orrery-images',
  `data: { a: "{image: 'acme/slow:1', ports: [8080], startMs: 45000}" }`,
);
const EARLY = [/too early/, 'initialDelaySeconds: 0', 'failureThreshold: 3'];

const MOUNTS: Record<string, Mistake> = {
  'a ConfigMap over the directory of nginx.conf': {
    steps: [SITE + mounting(NGINX, 'mountPath: /etc/nginx')],
    names: ['ConfigMap extra', 'mountPath /etc/nginx,', 'hides'],
  },
  'an emptyDir over the directory of nginx.conf': {
    steps: [mounting(NGINX, 'mountPath: /etc/nginx/', 'emptyDir: {}')],
    names: ['vol (emptyDir)', 'hides'],
  },
  'a ConfigMap over the directory of a program': {
    steps: [SITE + mounting(`${BUSYBOX}, command: [/app/server]`, 'mountPath: /app')],
    names: ['ConfigMap extra', 'mountPath /app', 'only site.conf'],
  },
  'a file without a subPath': {
    steps: [files({ 'nginx.conf': 'events {}' }) + mounting(NGINX, 'mountPath: /etc/nginx/nginx.conf')],
    names: ['ConfigMap extra', 'needs a subPath'],
  },
  'a subPath that is no key': {
    steps: [SITE + mounting(NGINX, 'mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf')],
    names: ['subPath nginx.conf', 'only site.conf'],
  },
  'a subPath that is no key, for a script': {
    steps: [RUN + mounting(`${BUSYBOX}, command: [sh, /start.sh]`, 'mountPath: /start.sh, subPath: start.sh')],
    names: ['subPath start.sh', 'only run.sh'],
  },
  'a subPath over a directory': {
    steps: [SITE + mounting(NGINX, 'mountPath: /etc/nginx/conf.d, subPath: site.conf')],
    names: ['subPath site.conf', 'mountPath /etc/nginx/conf.d'],
  },
  'a script at another path': {
    steps: [RUN + mounting(`${BUSYBOX}, command: [sh, /scripts/run.sh]`, 'mountPath: /script')],
    names: ['mountPath /script,', '/script/run.sh'],
  },
  'a volume that is not mounted': {
    steps: [
      RUN + app(`${BUSYBOX}, command: [sh, /scripts/run.sh]`, 'volumes: [{ name: vol, configMap: { name: extra } }]'),
    ],
    names: ['ConfigMap extra', 'volumeMounts'],
  },
  'a key of another name': {
    steps: [files({ 'redis-config': '' }) + mounting('image: redis:7, args: [/conf/redis.conf]', 'mountPath: /conf')],
    names: ['ConfigMap extra', 'only redis-config'],
  },
  'a script that is not executable': {
    steps: [RUN + mounting(`${BUSYBOX}, command: [/scripts/run.sh]`, 'mountPath: /scripts')],
    names: ['defaultMode', '0644'],
  },
  'a script that is not executable, run by a shell': {
    steps: [RUN + mounting(`${BUSYBOX}, ${script('/scripts/run.sh')}`, 'mountPath: /scripts')],
    names: ['defaultMode', '0644'],
  },
  'a script without its first line': {
    steps: [
      files({ 'run.sh': 'sleep 9999' }) +
        mounting(`${BUSYBOX}, command: [/s/run.sh]`, 'mountPath: /s', 'configMap: { name: extra, defaultMode: 493 }'),
    ],
    names: ['exec format error', 'key run.sh of ConfigMap extra'],
  },
  'a write into a ConfigMap': {
    steps: [SITE + mounting(`${BUSYBOX}, ${script('touch /conf/lock && sleep 9999')}`, 'mountPath: /conf')],
    names: ['ConfigMap extra', 'always read-only'],
    not: /readOnly/,
  },
  'a mount that is read-only': {
    steps: [mounting(NGINX, 'mountPath: /var/cache/nginx, readOnly: true', 'emptyDir: {}')],
    names: ['vol', 'readOnly: true'],
  },
  'a typo in a mounted configuration': {
    steps: [files({ 'site.conf': 'server { lisen 80; }' }) + mounting(NGINX, 'mountPath: /etc/nginx/conf.d')],
    names: ['lisen', 'key site.conf of ConfigMap extra'],
  },
  'a data directory that is not empty': {
    steps: [
      mounting(
        POSTGRES,
        'mountPath: /var/lib/postgresql/data',
        'emptyDir: {}',
        `initContainers: [{ name: disk, ${BUSYBOX}, command: [mkdir, /d/lost+found], volumeMounts: [{ name: vol, mountPath: /d }] }]`,
      ),
    ],
    names: ['not empty', 'volume vol', 'mountPath /var/lib/postgresql/data'],
  },
  'the old data directory of PostgreSQL 18': {
    steps: [mounting(POSTGRES.replace('17', '18'), 'mountPath: /var/lib/postgresql/data', 'emptyDir: {}')],
    names: ['volume vol', 'mountPath /var/lib/postgresql/data'],
  },
  'a hidden home page, for a probe': {
    steps: [SITE + mounting(`${NGINX}, readinessProbe: { httpGet: { port: 80 } }`, 'mountPath: /usr/share/nginx/html')],
    names: ['403', 'ConfigMap extra', 'hides'],
  },
  'a hidden home page, for users': {
    steps: [
      SITE + mounting(NGINX, 'mountPath: /usr/share/nginx/html'),
      'kubectl expose deploy web --port=80 --type=NodePort',
    ],
    users: 'Service/default/web',
    names: ['403', 'ConfigMap extra', 'hides'],
    not: /cannot tell/,
  },
};

const SECURITY: Record<string, Mistake> = {
  'a read-only root': {
    steps: [
      mounting(
        `${NGINX}, securityContext: { readOnlyRootFilesystem: true, runAsUser: 101 }`,
        'mountPath: /tmp',
        'emptyDir: {}',
      ),
    ],
    names: ['readOnlyRootFilesystem: true', '/var/cache/nginx'],
    not: /runAsUser|emptyDir/,
  },
  'a read-only root, for a script': {
    steps: [
      app(
        `${BUSYBOX}, ${script('echo 1 > /tmp/pid && sleep 9999')}, securityContext: { readOnlyRootFilesystem: true }`,
      ),
    ],
    names: ['readOnlyRootFilesystem: true', '/tmp/pid'],
  },
  'another user': {
    steps: [
      app(`${NGINX}, securityContext: { capabilities: { drop: [ALL] } }`, 'securityContext: { runAsUser: 1000 }'),
    ],
    names: ['runAsUser: 1000'],
    not: /capabilities/,
  },
  'a volume of root': {
    steps: [
      mounting(
        `${BUSYBOX}, ${script('touch /data/x && sleep 9999')}, securityContext: { runAsUser: 1000 }`,
        'mountPath: /data',
        'hostPath: { path: /srv/data, type: DirectoryOrCreate }',
      ),
    ],
    names: ['hostPath /srv/data', 'user 0', 'runAsUser: 1000'],
  },
  'dropped capabilities': {
    steps: [app(`${NGINX}, securityContext: { capabilities: { drop: [ALL] } }`)],
    names: ['capabilities.drop: ALL'],
  },
  'dropped capabilities, for a database': {
    steps: [app(`${POSTGRES}, securityContext: { capabilities: { drop: [SETUID] } }`)],
    names: ['capabilities.drop: SETUID'],
    not: /POSTGRES_PASSWORD/,
  },
  'a kernel setting without privileges': {
    steps: [app(NGINX, `initContainers: [{ name: tune, ${BUSYBOX}, command: [sysctl, -w, vm.max_map_count=262144] }]`)],
    names: ['tune', 'privileged: true'],
  },
};

const COMMANDS: Record<string, Mistake> = {
  'no command': { steps: [app('image: ubuntu:24.04')], names: ['no command', '“bash”'] },
  'a server that goes into the background': { steps: [app(`${NGINX}, command: [nginx]`)], names: ['command, “nginx”'] },
  'a program that the image lacks': {
    steps: [app(`${BUSYBOX}, command: [/bin/bash, -c, sleep 9999]`)],
    names: ['field command has “/bin/bash”'],
  },
  'a command in one word': { steps: [app(`${BUSYBOX}, command: [sleep 9999]`)], names: ['first item of command'] },
  'arguments without a program': { steps: [app(`${BUSYBOX}, args: [-c, sleep 9999]`)], names: ['first item of args'] },
  'a tool that the image lacks': {
    steps: [app(`${BUSYBOX}, ${script('curl example.org')}`)],
    names: ['curl: not found', 'It runs: sh -c curl'],
  },
  'a configuration file that is nowhere': {
    steps: [app('image: redis:7, args: [redis-server, /etc/redis.conf]')],
    names: ['field args has “/etc/redis.conf”'],
  },
  'an option that the version lacks': {
    steps: [
      app('image: mysql:8.4, args: [--ignore-db-dir=lost+found], env: [{ name: MYSQL_ROOT_PASSWORD, value: x }]'),
    ],
    names: ['field args has “--ignore-db-dir=lost+found”'],
  },
  'a silent failure': {
    steps: [job(`${BUSYBOX}, ${script('exit 3')}`)],
    names: ['code 3', 'exit 3'],
    not: /backoffLimit/,
  },
  'two servers on one port': {
    steps: [app(`${NGINX} }, { name: second, ${NGINX}`)],
    names: ['container main of the same pod', 'port 80'],
  },
};

const VARIABLES: Record<string, Mistake> = {
  'no password': { steps: [app('image: postgres:17')], names: ['no variable POSTGRES_PASSWORD'] },
  'a misspelt variable': {
    steps: [app('image: mysql:8.4, env: [{ name: MYSQL_DATABASE, value: shop }, { name: MYSQL_ROOT_PASS, value: x }]')],
    names: ['no variable MYSQL_ROOT_PASSWORD, only MYSQL_ROOT_PASS'],
    not: /MYSQL_DATABASE/,
  },
  'a key of a Secret in lower case': {
    steps: [
      'kubectl create secret generic db --from-literal=postgres_password=tulip',
      app('image: postgres:17, envFrom: [{ secretRef: { name: db } }]'),
    ],
    names: ['only postgres_password'],
    not: /tulip/,
  },
  'an empty value in a Secret': {
    steps: [
      'kubectl create secret generic db --from-literal=pw=',
      app('image: postgres:17, env: [{ name: POSTGRES_PASSWORD, valueFrom: { secretKeyRef: { name: db, key: pw } } }]'),
    ],
    names: ['POSTGRES_PASSWORD is ""', 'key pw of Secret db'],
  },
  'a value that the image refuses': {
    steps: [app('image: mysql:8.4, env: [{ name: MYSQL_ROOT_PASSWORD, value: x }, { name: MYSQL_USER, value: root }]')],
    names: ['variable MYSQL_USER is "root"'],
  },
  'a value that a script refuses': {
    steps: [
      files({ MODE: 'fast' }) +
        app(
          `${BUSYBOX}, ${script('echo "error: unknown mode $MODE"; exit 2')}, envFrom: [{ configMapRef: { name: extra } }]`,
        ),
    ],
    names: ['MODE is "fast"', 'ConfigMap extra'],
  },
  'a variable that a silent script lacks': {
    steps: [app(`${BUSYBOX}, ${script('test -n "$API_TOKEN" && sleep 9999')}, env: [{ name: API_TOKN, value: x }]`)],
    names: ['no variable API_TOKEN, only API_TOKN'],
  },
  'a variable without which a script ends with success': {
    steps: [app(`${BUSYBOX}, ${script('test -n "$STAGE" && sleep 9999 || echo STAGE is undefined')}`)],
    names: ['code 0', 'no variable STAGE'],
  },
  'localhost as the address of a database': {
    steps: [job(`image: redis:7, ${script('redis-cli -h $CACHE ping')}, env: [{ name: CACHE, value: localhost }]`)],
    names: ['CACHE is "localhost"'],
  },
  'a reference to a variable that is not defined': {
    steps: [app('image: redis:7, args: [--port, $(PORT)]')],
    names: ['left $(PORT) as it is'],
  },
  'a reference that needs a shell': {
    steps: [app('image: redis:7, args: [--port, $PORT], env: [{ name: PORT, value: "6380" }]')],
    names: ['expand $PORT', '$(PORT)'],
  },
};

const linked = (name: string, container: string, more = ''): Mistake => ({
  steps: [service(name, 80, 'web'), more || app(container)],
  names: [`${name.toUpperCase()}_PORT to tcp://`, `Service named ${name}`],
});
const LINKS: Record<string, Mistake> = {
  'Redis, in a script': linked('redis', `image: redis:7, ${script('exec redis-server --port $REDIS_PORT')}`),
  'Redis, in args': linked('redis', 'image: redis:7, args: [--port, $(REDIS_PORT)]'),
  'Redis 5, which does not quote it': linked('redis', 'image: redis:5, args: [--port, $(REDIS_PORT)]'),
  PostgreSQL: linked('postgres', `${POSTGRES}, args: [-p, $(POSTGRES_PORT)]`),
  MySQL: linked(
    'mysql',
    'image: mysql:8.4, args: [--port=$(MYSQL_PORT)], env: [{ name: MYSQL_ROOT_PASSWORD, value: x }]',
  ),
  MongoDB: linked('mongo', 'image: mongo:7, args: [--port, $(MONGO_PORT)]'),
  Python: linked('app', `image: python:3.12, ${script('python -m http.server $APP_PORT')}`),
  'a template of nginx': linked(
    'nginx',
    '',
    files({ 'default.conf.template': 'server { listen $NGINX_PORT; }' }) +
      mounting(NGINX, 'mountPath: /etc/nginx/templates'),
  ),
};

const PROBES: Record<string, Mistake> = {
  'an early liveness probe': {
    steps: [SLOW + probed('image: acme/slow:1', 'httpGet: { path: /health, port: 8080 }')],
    names: ['liveness', 'about 45 s', ...EARLY],
    not: /8080|\/health/,
  },
  'a startup probe that gives up': {
    steps: [SLOW + probed('image: acme/slow:1', 'tcpSocket: { port: 8080 }', 'startup')],
    names: ['startup', ...EARLY],
    not: /8080/,
  },
  'an early command': {
    steps: [probed('image: rabbitmq:4', 'exec: { command: [rabbitmq-diagnostics, ping] }')],
    names: ['about 8 s', ...EARLY],
  },
  'a script that sleeps before its server': {
    steps: [probed(`${NGINX}, ${script("sleep 40; exec nginx -g 'daemon off;'")}`, 'httpGet: { port: 80 }')],
    names: [/about 4[01] s/, ...EARLY],
  },
  'a script that sleeps before its file': {
    steps: [
      probed(`${BUSYBOX}, ${script('sleep 40; touch /tmp/up; sleep 9999')}`, 'exec: { command: [cat, /tmp/up] }'),
    ],
    names: ['about 40 s', ...EARLY],
  },
  'a CPU limit that slows the start': {
    steps: [probed('image: tomcat:10, resources: { limits: { cpu: 50m } }', 'tcpSocket: { port: 8080 }')],
    names: [...EARLY, 'CPU limit of 50m'],
  },
  'a script that removes its file': {
    steps: [
      probed(
        `${BUSYBOX}, ${script('touch /tmp/up; sleep 10; rm /tmp/up; sleep 600')}`,
        'exec: { command: [cat, /tmp/up] }',
      ),
    ],
    names: ['cat /tmp/up'],
    not: /early/,
  },
  'a wrong path': {
    steps: [probed(NGINX, 'httpGet: { path: /health, port: 80 }')],
    names: ['/health', '404'],
    not: /early/,
  },
  'a wrong port, between two runs': {
    steps: [probed(NGINX, 'tcpSocket: { port: 8080 }')],
    waitMs: 60_000,
    names: [':8080', 'listens on port 80'],
    not: /early/,
  },
  'a wrong port of a slow starter': {
    steps: [SLOW + probed('image: acme/slow:1', 'tcpSocket: { port: 80 }')],
    names: [':80', 'listens on port 8080'],
  },
  'a probe that takes too long': {
    steps: [probed(NGINX, 'exec: { command: [sleep, "3"] }', 'readiness')],
    names: ['timeoutSeconds: 1'],
  },
  'no mistake in a readiness probe that waits for the start': {
    steps: [
      probed(
        `${BUSYBOX}, ${script('sleep 90; touch /tmp/up; sleep 9999')}`,
        'exec: { command: [cat, /tmp/up] }',
        'readiness',
      ),
    ],
    names: ['on its way'],
  },
};

const QUEUE = app('image: redis:7', '', 'queue');
const MISSPELT = QUEUE + service('queue', 6379, 'qeue');
const PING = job('image: redis:7, command: [redis-cli, -h, queue, ping]');
const JOBS: Record<string, Mistake> = {
  'a wrong selector behind a Job': { steps: [MISSPELT, PING], names: ['app=qeue', 'Job task'] },
  'a wrong selector behind a silent Job': {
    steps: [MISSPELT, job(`${BUSYBOX}, command: [nc, -z, queue, "6379"]`)],
    names: ['app=qeue', 'Job task'],
  },
  'a server that cannot start behind a Job': {
    steps: [
      app('image: postgres:17', '', 'db') + service('db', 5432),
      job('image: postgres:17, command: [psql, -h, db.default.svc, -c, select 1]'),
    ],
    names: ['POSTGRES_PASSWORD', 'Job task'],
  },
  'a Service that is missing behind a Job': {
    steps: [job(`${BUSYBOX}, command: [wget, "http://api/warm"]`)],
    names: ['Service api, which does not exist'],
  },
  'a Service of another name behind a Job': {
    steps: [QUEUE + service('queue-svc', 6379, 'queue'), PING],
    names: ['Service queue, which does not exist'],
  },
  'a wrong targetPort behind a Job': {
    steps: [
      QUEUE + object('Service', 'queue', 'spec: { selector: { app: queue }, ports: [{ port: 6379, targetPort: 80 }] }'),
      PING,
    ],
    names: ['port 80', 'listen on port 6379', 'Job task'],
  },
  'a port that the Service lacks behind a Job': {
    steps: [QUEUE + service('queue', 6379), job('image: redis:7, command: [redis-cli, -h, queue, -p, "6380", ping]')],
    waitMs: 150_000,
    names: ['6380', 'only 6379'],
  },
  'a server that has started too late for a Job': {
    steps: [
      app(POSTGRES, '', 'db') + service('db', 5432) + job('image: redis:7, command: [redis-cli, -h, db, -p, "5432"]'),
    ],
    names: ['Service db started to listen only later'],
  },
  'a NetworkPolicy behind a Job': {
    steps: [
      QUEUE +
        service('queue', 6379) +
        object('NetworkPolicy networking.k8s.io/v1', 'wall', 'spec: { podSelector: { matchLabels: { app: queue } } }'),
      PING,
    ],
    waitMs: 150_000,
    names: ['NetworkPolicy wall'],
  },
};

it.each(Object.entries({ ...MOUNTS, ...SECURITY, ...COMMANDS, ...VARIABLES, ...PROBES, ...JOBS }))(
  'names %s',
  (_, mistake) => expectNamed(mistake),
);

it.each(Object.entries(LINKS))('names the variable of a Service as the port of %s', (_, mistake) =>
  expectNamed(mistake),
);

it('offers a startup probe for a liveness probe that comes too early, which ends the restarts', () => {
  const cluster = clusterWith(PROBES['an early liveness probe'] as Mistake);
  const { repair } = cluster.diagnose()[0] ?? {};
  expect(repair?.command).toContain('startupProbe');
  for (const act of repair?.acts ?? []) perform(cluster, act);
  cluster.advance(120_000);
  expect(cluster.diagnose({ forecast: false })).toEqual([]);
});
