import { directories } from '../../os/shell/disk.ts';
import { GO, type Image, type Row } from './image.ts';
import { nginxFiles } from './software/nginx-files.ts';

export const NGINX: Row = {
  sizeMB: 72.4,
  versions: '1.29.4 1.27.5 0.8',
  system: 'debian',
  tools: ['curl', 'envsubst', 'openssl', 'service'],
  files: nginxFiles(80, true),
  accounts: { nginx: 101 },
  env: { NGINX_VERSION: '{version}' },
  entrypoint: ['/docker-entrypoint.sh'],
  cmd: ['nginx', '-g', 'daemon off;'],
  programs: ['nginx', 'nginx-debug'],
  ports: [80],
  http: 'files',
  docRoot: '/usr/share/nginx/html',
  startMs: 150,
  logs: [
    '{time} [notice] 1#1: using the "epoll" event method',
    '{time} [notice] 1#1: nginx/{version}',
    '{time} [notice] 1#1: OS: Linux 6.8.0-52-generic',
    '{time} [notice] 1#1: getrlimit(RLIMIT_NOFILE): 1048576:1048576',
    '{time} [notice] 1#1: start worker processes',
    '{time} [notice] 1#1: start worker process 6',
    '{time} [notice] 1#1: start worker process 7',
  ],
};
export const APACHE_FILES = {
  ...directories('usr/local/apache2/bin usr/local/apache2/cgi-bin usr/local/apache2/logs usr/local/apache2/modules'),
  ...directories('usr/local/apache2/conf/extra usr/local/apache2/conf/original'),
  '/usr/local/apache2/conf/magic': '',
  '/usr/local/apache2/conf/mime.types': 'text/html html htm\ntext/plain txt\n',
  '/usr/local/apache2/conf/httpd.conf': `ServerRoot "/usr/local/apache2"
Listen 80
User www-data
Group www-data
#ServerName www.example.com:80
DocumentRoot "/usr/local/apache2/htdocs"
DirectoryIndex index.html
ErrorLog /proc/self/fd/2
CustomLog /proc/self/fd/1 common
`,
  '/usr/local/apache2/htdocs/index.html': '<html><body><h1>It works!</h1></body></html>\n',
};
// A shell without a terminal reads end-of-file and exits 0 at once, as it really does.
export const SHELL_ONLY: Row = { sizeMB: 3.6, cmd: ['sh'], memoryMiB: 1, cpuMillis: 0, startMs: 20, onTerm: undefined };

/** Only the full image has the tools of buildpack-deps. */
export function nodeOf(image: Image, tag: string): Image {
  const more = /slim|alpine/.test(tag)
    ? []
    : 'curl wget git ssh openssl python3 make gcc g++ ps pgrep pkill top free unzip'.split(' ');
  const version = `${image.version}.0.0`.split('.', 3).join('.');
  return { ...image, tools: [...image.tools, ...more], env: { NODE_VERSION: version, YARN_VERSION: '1.22.22' } };
}

/** Since version 18 the data has a directory for each major version, and on Alpine the account has another number. */
export function postgresOf(image: Image): Image {
  const major = Number.parseInt(image.version ?? '', 10);
  const volume = '/var/lib/postgresql';
  const accounts = image.system === 'alpine' ? { postgres: 70 } : image.accounts;
  return { ...image, accounts, ...(major >= 18 && { volume, env: { PGDATA: `${volume}/${major}/docker` } }) };
}

/** Those of Docker's official images that are described. */
export const OFFICIAL_IMAGES: Record<string, Row> = {
  nginx: NGINX,
  httpd: {
    system: 'debian',
    tools: ['ab', 'htpasswd', 'openssl'],
    files: APACHE_FILES,
    sizeMB: 56,
    versions: '2.4',
    cmd: ['httpd-foreground'],
    programs: ['httpd', 'apachectl'],
    ports: [80],
    http: 'files',
    docRoot: '/usr/local/apache2/htdocs',
    memoryMiB: 12,
    logs: [
      "[core:notice] [pid 1:tid 1] AH00094: Command line: 'httpd -D FOREGROUND'",
      '[mpm_event:notice] [pid 1:tid 1] AH00489: Apache/{version} (Unix) configured -- resuming normal operations',
    ],
  },
  redis: {
    system: 'debian',
    tools: ['redis-*', 'gosu'],
    files: { '/data/': '' },
    accounts: { redis: 999 },
    volume: '/data',
    sizeMB: 45,
    versions: '2.8 3.2 4.0 5.0 6.2 7.4 8.4',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['redis-server'],
    programs: ['redis-server', 'redis-sentinel'],
    ports: [6379],
    speaks: 'redis',
    memoryMiB: 10,
    cpuMillis: 3,
    logs: [
      '1:C {time} * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo',
      '1:M {time} * Server initialized',
      '1:M {time} * Ready to accept connections tcp',
    ],
  },
  memcached: {
    sizeMB: 33,
    versions: '1.6',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['memcached'],
    programs: ['memcached'],
    ports: [11211],
    notHttp: [11211],
  },
  postgres: {
    system: 'debian',
    tools: ['pg*', 'psql', '*db', '*user', 'bash', 'gosu', 'openssl', 'less'],
    portVariable: 'PGPORT',
    accounts: { postgres: 999 },
    volume: '/var/lib/postgresql/data',
    env: { PGDATA: '/var/lib/postgresql/data' },
    files: { '/var/lib/postgresql/data/': '', '/docker-entrypoint-initdb.d/': '' },
    sizeMB: 155,
    versions: '9.6 10.23 11.22 12.22 13.23 14.20 15.15 16.11 17.7 18.1',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['postgres'],
    programs: ['postgres'],
    ports: [5432],
    speaks: 'postgres',
    startMs: 2500,
    memoryMiB: 40,
    logs: [
      '{time} UTC [1] LOG:  listening on IPv4 address "0.0.0.0", port 5432',
      '{time} UTC [1] LOG:  database system is ready to accept connections',
    ],
  },
  mysql: {
    accounts: { mysql: 999 },
    volume: '/var/lib/mysql',
    files: { '/var/lib/mysql/': '', '/etc/mysql/conf.d/': '', '/docker-entrypoint-initdb.d/': '' },
    portVariable: 'MYSQL_TCP_PORT',
    sizeMB: 230,
    versions: '5.7 8.4 9.5',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mysqld'],
    programs: ['mysqld'],
    ports: [3306],
    speaks: 'mysql',
    startMs: 6000,
    memoryMiB: 400,
    cpuMillis: 8,
    logs: [
      '{iso} 0 [System] [MY-010116] [Server] /usr/sbin/mysqld (mysqld {version}) starting as process 1',
      "{iso} 0 [System] [MY-010931] [Server] /usr/sbin/mysqld: ready for connections. Version: '{version}'  port: 3306",
    ],
  },
  mariadb: {
    files: { '/var/lib/mysql/': '' },
    volume: '/var/lib/mysql',
    portVariable: 'MYSQL_TCP_PORT',
    sizeMB: 115,
    versions: '10.11 11.8 12.1',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mariadbd'],
    programs: ['mariadbd', 'mysqld'],
    ports: [3306],
    speaks: 'mysql',
    startMs: 4000,
    memoryMiB: 120,
  },
  mongo: {
    files: { '/data/db/': '' },
    volume: '/data/db',
    sizeMB: 290,
    versions: '4.4 5.0 6.0 7.0 8.2',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['mongod'],
    programs: ['mongod'],
    ports: [27017],
    startMs: 2500,
    memoryMiB: 160,
    cpuMillis: 6,
  },
  rabbitmq: {
    portVariable: 'RABBITMQ_NODE_PORT',
    sizeMB: 105,
    versions: '3.13 4.2',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['rabbitmq-server'],
    programs: ['rabbitmq-server'],
    ports: [5672, 15672, 15692],
    notHttp: [5672],
    startMs: 8000,
    memoryMiB: 140,
  },
  tomcat: {
    sizeMB: 210,
    versions: '8.5 9.0 10.1 11.0',
    cmd: ['catalina.sh', 'run'],
    ports: [8080],
    // A JVM computes all the while that it starts.
    startMs: 2000,
    startCpuMs: 2000,
    memoryMiB: 110,
    onTerm: 143,
    // The image has no application in its webapps folder.
    routes: [
      {
        status: 404,
        body: '<!doctype html><html lang="en"><head><title>HTTP Status 404 – Not Found</title></head></html>',
      },
    ],
  },
  wordpress: {
    sizeMB: 250,
    versions: '4.9 5.9 6.9',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['apache2-foreground'],
    programs: ['apache2-foreground'],
    ports: [80],
    memoryMiB: 40,
  },
  busybox: { ...SHELL_ONLY, system: 'busybox', sizeMB: 2.2, versions: '1.37' },
  alpine: { ...SHELL_ONLY, system: 'alpine', versions: '2.7 3.23' },
  debian: { ...SHELL_ONLY, system: 'debian', sizeMB: 49, cmd: ['bash'], versions: '8.11 9.13 10.13 11.11 12.12 13.2' },
  ubuntu: {
    ...SHELL_ONLY,
    system: 'debian',
    tools: ['ps', 'top', 'free', 'pgrep', 'pkill', 'sysctl', 'uptime', 'watch'],
    sizeMB: 30,
    cmd: ['bash'],
    versions: '14.04 16.04 18.04 20.04 22.04 24.04 25.10',
  },
  ...Object.fromEntries(
    ['almalinux', 'amazonlinux', 'archlinux', 'oraclelinux', 'rockylinux'].map((name) => [
      name,
      { ...SHELL_ONLY, sizeMB: 60, cmd: ['bash'] },
    ]),
  ),
  'hello-world': {
    ...GO,
    sizeMB: 0.01,
    cmd: ['/hello'],
    logs: ['', 'Hello from Docker!', 'This message shows that your installation appears to be working correctly.'],
  },
  centos: { ...SHELL_ONLY, sizeMB: 83, cmd: ['bash'], versions: '6.10 7.9 8.4' },
  fedora: { ...SHELL_ONLY, sizeMB: 60, cmd: ['bash'], versions: '43' },
  bash: {
    ...SHELL_ONLY,
    system: 'alpine',
    tools: ['bash', '%connect'],
    sizeMB: 6,
    cmd: ['bash'],
    versions: '5.3 4.4 3.2',
  },
  python: {
    ...SHELL_ONLY,
    sizeMB: 380,
    cmd: ['python3'],
    programs: ['python', 'python3'],
    versions: '2.7 3.14',
    memoryMiB: 12,
  },
  node: {
    ...SHELL_ONLY,
    sizeMB: 390,
    system: 'debian',
    entrypoint: ['docker-entrypoint.sh'],
    cmd: ['node'],
    tools: ['node', 'nodejs', 'npm', 'npx', 'yarn', 'corepack'],
    accounts: { node: 1000 },
    // As in nodejs/docker-node, whatever is not a command goes to Node.js.
    files: {
      '/home/node/': '',
      '/usr/local/bin/docker-entrypoint.sh':
        '#!/bin/sh\ncase "$1" in -* | *.js | *.[cm]js) ;; *) command -v "$1" >/dev/null && exec "$@" ;; esac\nexec node "$@"\n',
    },
    versions: '16.20.2 18.20.8 20.19.6 22.21.1 24.11.1 25.2.1',
    memoryMiB: 40,
  },
  // Their prompts end without a terminal, as a shell does.
  ...Object.fromEntries(
    ['amazoncorretto', 'buildpack-deps', 'eclipse-temurin', 'gcc', 'openjdk', 'ruby', 'rust'].map((name) => [
      name,
      { ...SHELL_ONLY, sizeMB: 250, cmd: ['bash'] },
    ]),
  ),
  golang: { ...SHELL_ONLY, sizeMB: 290, cmd: ['bash'], versions: '1.25' },
  perl: { ...SHELL_ONLY, sizeMB: 330, cmd: ['perl'], programs: ['perl'], versions: '5.42', memoryMiB: 12 },
};
