import { GO, type Row } from '../../components/runtime/image.ts';
import { APACHE_FILES, NGINX, SHELL_ONLY } from '../../components/runtime/official-images.ts';
import { accountFiles, osRelease } from '../../os/shell/operating-systems.ts';

const AGNHOST_USERS = { 'user-defined-in-image': 1000 };

const AGNHOST: Row = {
  ...GO,
  sizeMB: 50,
  versions: '2.59',
  hasShell: true,
  entrypoint: ['/agnhost'],
  cmd: ['pause'],
  programs: ['agnhost-2'],
  accounts: AGNHOST_USERS,
  memberships: { 1000: [50_000] },
  files: {
    '/etc/group': `${accountFiles(AGNHOST_USERS)['/etc/group']}group-defined-in-image:x:50000:user-defined-in-image\n`,
    '/etc/os-release': osRelease('alpine'),
    '/localhost.crt': '',
    '/localhost.key': '',
    '/uploads/': '',
  },
};

/** It serves the name of a picture. */
const updateDemo = (name: string): Row => ({
  ...AGNHOST,
  versions: '1.7',
  cmd: ['test-webserver'],
  files: { ...AGNHOST.files, '/data.json': `{\n  "image": "${name}.jpg"\n}\n` },
});

const ROWS: Readonly<Record<string, Row>> = {
  agnhost: AGNHOST,
  busybox: { ...SHELL_ONLY, system: 'busybox', sizeMB: 0.8, versions: '1.37' },
  'glibc-dns-testing': { ...SHELL_ONLY, sizeMB: 70, versions: '2.0' },
  httpd: {
    files: APACHE_FILES,
    sizeMB: 40,
    cmd: ['httpd-foreground'],
    ports: [80],
    http: 'files',
    docRoot: '/usr/local/apache2/htdocs',
    versions: '2.4',
  },
  'jessie-dnsutils': { ...SHELL_ONLY, sizeMB: 110, versions: '1.7' },
  kitten: updateDemo('kitten'),
  nautilus: updateDemo('nautilus'),
  nginx: { ...NGINX, system: 'alpine', sizeMB: 7, versions: '1.27' },
  nonewprivs: { sizeMB: 4, system: 'alpine', cmd: ['nnp'], versions: '1.3' },
  nonroot: { ...SHELL_ONLY, sizeMB: 20, system: 'debian', user: '1234', versions: '1.4' },
};

/** The images of Kubernetes' own tests. Source: their Dockerfiles in test/images. */
export const TEST_IMAGES = Object.fromEntries(
  Object.entries(ROWS).map(([name, row]) => [`registry.k8s.io/e2e-test-images/${name}`, row]),
);
