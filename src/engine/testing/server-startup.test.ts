// @module-tag slow

import { describe, expect, it } from 'vitest';
import { bench, configMap, nginx, pod, service, variables } from './routes-bench.ts';

const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const DIRECTORIES: Readonly<Record<string, string>> = {
  postgres: '/var/lib/postgresql/data',
  mongo: '/data/db',
  redis: '/data',
};
const PASSWORDS = { POSTGRES_PASSWORD: 'spring', MYSQL_ROOT_PASSWORD: 'spring' };
const READY = /ready to accept connections|ready for connections|init process done/i;

function database(
  image: string,
  env: Record<string, string> = PASSWORDS,
  container: object = {},
  spec: object = {},
  name = 'db',
): object {
  const volumeMounts = [
    { name: 'data', mountPath: DIRECTORIES[image.replace(/:.*/, '')] ?? '/var/lib/mysql' },
    { name: 'init', mountPath: '/docker-entrypoint-initdb.d' },
  ];
  const volumes = [
    { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
    { name: 'init', configMap: { name: 'init', optional: true } },
  ];
  return pod(name, { image, env: variables(env), volumeMounts, ...container }, { volumes, ...spec });
}

describe('a database on a new cloud disk', () => {
  const below = { ...PASSWORDS, PGDATA: '/var/lib/postgresql/data/own' };
  const as = (securityContext: object): object => ({ securityContext });
  it.each([
    ['PostgreSQL finds lost+found', database('postgres:16'), /exists but is not empty.*lost\+found/s],
    ['PostgreSQL in a subdirectory', database('postgres:16', below), READY],
    ['PostgreSQL 18 at the old place', database('postgres:18'), /unused mount\/volume/],
    [
      'PostgreSQL without fsGroup',
      database('postgres:16', below, as({ runAsUser: 999 })),
      /mkdir: .*Permission denied/,
    ],
    ['PostgreSQL with fsGroup', database('postgres:16', below, {}, as({ runAsUser: 999, fsGroup: 999 })), READY],
    ['a read-only root', database('postgres:16', below, as({ readOnlyRootFilesystem: true })), /lock file.*Read-only/],
    [
      'no capabilities',
      database('postgres:16', below, as({ capabilities: { drop: ['ALL'] } })),
      /chown.*not permitted/,
    ],
    ['no entry point', database('postgres:16', below, { command: ['postgres'] }), /"root" execution/],
    ['a missing password file', database('postgres:16', { POSTGRES_PASSWORD_FILE: '/no' }), /\/no: No such file/],
    ['MySQL 5.7 finds lost+found', database('mysql:5.7'), /data directory has files in it/],
    ['MySQL 5.7 ignores it', database('mysql:5.7', PASSWORDS, { args: ['--ignore-db-dir=lost+found'] }), READY],
    ['MySQL 8 does so by itself', database('mysql:8.4'), READY],
    ['MariaDB too', database('mariadb:11'), READY],
    ['MongoDB without fsGroup', database('mongo:7', {}, as({ runAsUser: 999 })), /read-only directory/],
    [
      'Redis without fsGroup',
      database('redis:7', {}, { args: ['--appendonly', 'yes'], ...as({ runAsUser: 999 }) }),
      /Permission denied/,
    ],
  ])('%s', (_name, object, said) => {
    const { start, run } = bench({ profile: 'cloud' });
    start(CLAIM, object);
    expect(run('kubectl logs db')).toMatch(said);
  });
});

describe('a database on an old disk', () => {
  it.each([
    ['postgres:16', 'postgres:16', /Skipping initialization.*ready to accept/s],
    ['postgres:15', 'postgres:16', /initialized by PostgreSQL version 15/],
    ['mysql:8.0', 'mysql:8.4', READY],
    ['mysql:8.4', 'mysql:8.0', /Cannot downgrade/],
    ['mongo:5', 'mongo:7', /Wrong mongod version/],
  ])('from %s to %s', (before, after, said) => {
    const { start, run } = bench();
    start(CLAIM, database(before));
    run('kubectl delete pod db');
    start(database(after, {}));
    expect(run('kubectl logs db')).toMatch(said);
  });

  it.each([
    [
      'postgres:16',
      'PGPASSWORD=$p psql -h $(hostname -i) -U postgres -d shop -c',
      "alter user postgres password 'winter'",
    ],
    ['mysql:8.4', 'MYSQL_PWD=$p mysql -D shop -e', "alter user root identified by 'winter'"],
  ])('%s keeps its first password, and runs its scripts once', (image, client, alter) => {
    const { start, run } = bench();
    const script = configMap('init', { 'a.sql': '-- first\nCREATE DATABASE shop;' });
    start(CLAIM, script, database(image));
    run('kubectl delete pod db');
    start(database(image, { POSTGRES_PASSWORD: 'autumn', MYSQL_ROOT_PASSWORD: 'autumn' }));
    const opens = (): string =>
      run(
        `kubectl exec db -- sh -c 'for p in spring autumn winter; do ${client} "select 1" >/dev/null 2>&1 && echo $p; done; true'`,
      );
    expect(opens()).toBe('spring');
    run(`echo "${alter}" | kubectl exec -i db -- sh -c 'p=spring; ${client} "$(cat)"'`);
    expect(opens()).toBe('winter');
  });

  it.each([
    ['mongo:7', 'mongosh -u root -p % --eval "db.runCommand({ping: 1})"', 'Authentication failed'],
    ['mysql:8.4', 'mysqladmin ping -p%', 'Access denied'],
  ])('%s tells other clients too that a later password is wrong', (image, client, said) => {
    const { start, run } = bench();
    const env = (password: string) => ({
      MYSQL_ROOT_PASSWORD: password,
      MONGO_INITDB_ROOT_USERNAME: 'root',
      MONGO_INITDB_ROOT_PASSWORD: password,
    });
    start(CLAIM, database(image, env('spring')));
    run('kubectl delete pod db');
    start(database(image, env('autumn')));
    expect(run(`kubectl exec db -- ${client.replace('%', 'autumn')}`)).toContain(said);
    expect(run(`kubectl exec db -- ${client.replace('%', 'spring')}`)).toMatch(/ok: 1|is alive/);
  });

  it('is found by a client that lists other members first', () => {
    const { start, run } = bench();
    start(CLAIM, database('mongo:7', {}));
    for (const address of ['mongodb://gone:27017,localhost:27017/admin', '--host rs0/gone,localhost'])
      expect(run(`kubectl exec db -- mongosh ${address} --eval "db.runCommand({ping: 1})"`)).toContain('ok: 1');
  });

  it('cannot share it with another one', () => {
    const { start, run } = bench();
    start(CLAIM, database('mysql:8.4'));
    start(database('mysql:8.4', PASSWORDS, {}, {}, 'second'));
    expect(run('kubectl logs second')).toContain('Unable to lock ./ibdata1');
  });
});

describe('nginx', () => {
  const passing = (to: string, before = ''): string =>
    `server { listen 80; location / { ${before} proxy_pass ${to}; } }`;
  const STATUS = `kubectl exec web -- curl -s -o /dev/null -w '%{http_code}' localhost`;
  const API = [pod('api', { image: 'nginx:1.27' }), service('api', [{ port: 80 }])];

  it.each([
    [`upstream all { server api:80; } ${passing('http://all')}`, 'host not found in upstream "api:80"'],
    ['server { location / { fastcgi_pass php:9000; } }', 'host not found in upstream "php"'],
    [passing('api:80'), 'invalid URL prefix'],
    ['server { listen 443 ssl; }', 'no "ssl_certificate" is defined'],
    ['server { listen 443 ssl; ssl_certificate /no.crt; }', 'cannot load certificate "/no.crt"'],
    ['server { lisen 80; }', 'unknown directive "lisen"'],
    ['server { listen 80 server_name a; }', 'invalid parameter "server_name"'],
    ['include /no.conf;', 'open() "/no.conf" failed'],
    ['server { location / {} location / {} }', 'duplicate location "/"'],
    ['server { listen 80 default_server; } server { listen 80 default_server; }', 'a duplicate default server'],
  ])('does not start with %s', (config, said) => {
    const { start, run } = bench();
    start(nginx('web', config));
    expect(run('kubectl logs web')).toContain(said);
  });

  it('starts once its upstream exists, keeps that address until it reloads, and stops on SIGTERM', () => {
    const { start, run, cluster } = bench();
    start(nginx('web', passing('http://api'), {}, { terminationGracePeriodSeconds: 30 }));
    start(API);
    expect(run(STATUS)).toBe('200');
    run('kubectl delete service api');
    start(API);
    expect(run(STATUS)).toBe('504');
    run('kubectl exec web -- nginx -s reload; sleep 1');
    expect(run(STATUS)).toBe('200');
    const before = cluster.now;
    run('kubectl delete pod web');
    expect(cluster.now - before).toBeLessThan(10_000);
  });

  it.each([
    ['resolver 10.96.0.10; set $to api.default.svc.cluster.local;', '200'],
    ['resolver 10.96.0.10; set $to api;', '502'],
    ['set $to api.default.svc.cluster.local;', '502'],
  ])('looks a variable up for each request: %s', (before, status) => {
    const { start, run } = bench();
    start(nginx('web', passing('http://$to', before)));
    start(API);
    expect(run(STATUS)).toBe(status);
  });
});
