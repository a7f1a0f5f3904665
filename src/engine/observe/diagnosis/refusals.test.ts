// @module-tag slow

/** Pods that run, but are refused at every request. */
import { expect, it } from 'vitest';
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

const RBAC = 'rbac.authorization.k8s.io/v1';
const TOKEN = '$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)';
const loop = (line: string): string => script(`while true; do ${line}; sleep 5; done`);
const kubectl = (words: string, pod = 'serviceAccountName: lister'): string =>
  app(`image: bitnami/kubectl:1.33, ${loop(`kubectl ${words}`)}`, pod);

interface Access {
  readonly rule?: string;
  readonly subject?: string;
  readonly roleRef?: string;
}

function access({
  rule = 'apiGroups: [""], resources: [pods], verbs: [get, list]',
  subject = 'kind: ServiceAccount, name: lister, namespace: default',
  roleRef = 'kind: Role, name: reader',
}: Access = {}): string {
  return (
    object('ServiceAccount', 'lister') +
    object(`Role ${RBAC}`, 'reader', `rules: [{ ${rule} }]`) +
    object(`RoleBinding ${RBAC}`, 'grant', `subjects: [{ ${subject} }], roleRef: { ${roleRef} }`)
  );
}

const listing = (given: Access, ...names: string[]): Mistake => ({
  steps: [access(given), kubectl('get pods')],
  names,
});

const OF_RBAC: Record<string, Mistake> = {
  'no mistake in a right binding': listing({}),
  'no binding': { steps: [kubectl('get pods', '')], names: ['list pods', 'ServiceAccount default', 'No RoleBinding'] },
  'no serviceAccountName': {
    steps: [access(), kubectl('get pods', '')],
    names: ['default/lister', 'no serviceAccountName'],
  },
  'another ServiceAccount': {
    steps: [access() + object('ServiceAccount', 'other'), kubectl('get pods', 'serviceAccountName: other')],
    names: ['RoleBinding grant', 'default/lister', 'default/other'],
  },
  'a subject in another namespace': listing(
    { subject: 'kind: ServiceAccount, name: lister, namespace: tools' },
    'RoleBinding grant',
    'tools/lister',
  ),
  'a misspelt subject': listing({ subject: 'kind: ServiceAccount, name: litser' }, 'default/litser'),
  'a subject of the kind User': listing({ subject: 'kind: User, name: lister' }, 'subject User lister'),
  'a misspelt role': listing({ roleRef: 'kind: Role, name: raeder' }, 'roleRef', 'Role raeder'),
  'a role of the other kind': listing(
    { roleRef: 'kind: ClusterRole, name: reader' },
    'ClusterRole reader',
    'Role default/reader',
  ),
  'a missing verb': listing(
    { rule: 'apiGroups: [""], resources: [pods], verbs: [get]' },
    'Role reader has the verbs get, but not list',
  ),
  'a resource in the singular': listing(
    { rule: 'apiGroups: [""], resources: [pod], verbs: [list]' },
    'resources pod, but not pods',
  ),
  'resourceNames for a list': listing(
    { rule: 'apiGroups: [""], resources: [pods], verbs: [list], resourceNames: [one]' },
    'resourceNames one',
  ),
  'a wrong API group': {
    steps: [access({ rule: 'apiGroups: [""], resources: [deployments], verbs: [list]' }), kubectl('get deployments')],
    names: ['apiGroups "", but not apps'],
  },
  'a missing subresource': { steps: [access(), kubectl('logs $HOSTNAME')], names: ['but not pods/log'] },
  'a binding in another namespace': {
    steps: [access(), kubectl('get pods -n kube-public')],
    names: ['namespace kube-public', 'RoleBinding grant', 'own namespace, default'],
  },
  'a RoleBinding for all namespaces': {
    steps: [access(), kubectl('get pods -A')],
    names: ['needs a ClusterRoleBinding'],
  },
  'a refusal that is not logged': {
    steps: [
      app(
        `image: curlimages/curl, ${loop(`curl -sk -o /dev/null -H "Authorization: Bearer ${TOKEN}" https://kubernetes/api/v1/nodes`)}`,
      ),
    ],
    names: ['list nodes across the cluster'],
  },
  'a refusal that ends a Job': {
    steps: [job('image: bitnami/kubectl:1.33, args: [create, configmap, note]')],
    names: ['Job task', 'create configmaps', 'No RoleBinding'],
  },
  'a refusal that holds an init container': {
    steps: [
      app(
        'image: nginx',
        `initContainers: [{ name: wait, image: bitnami/kubectl:1.33, ${script('until kubectl get jobs; do sleep 2; done')} }]`,
      ),
    ],
    names: ['list jobs'],
  },
  'a token that is turned off': {
    steps: [
      access(),
      app(
        `image: curlimages/curl, ${loop(`curl -sk -H "Authorization: Bearer ${TOKEN}" https://kubernetes/api/v1/pods`)}`,
        'automountServiceAccountToken: false',
      ),
    ],
    names: ['automountServiceAccountToken: false'],
  },
  'a token that is turned off, for kubectl': {
    steps: [
      object('ServiceAccount', 'default', 'automountServiceAccountToken: false'),
      job('image: bitnami/kubectl:1.33, args: [get, pods]'),
    ],
    names: ['ServiceAccount default has automountServiceAccountToken: false'],
  },
};

const fromSecret = (variable: string, name: string): string =>
  `env: [{ name: ${variable}, valueFrom: { secretKeyRef: { name: ${name}, key: pw } } }]`;
const secret = (name: string, pw: string): string => object('Secret', name, `stringData: ${JSON.stringify({ pw })}`);
const database = (container: string, port: number): string =>
  secret('admin', 'tulip') + app(container, '', 'db') + service('db', port);
const POSTGRES = database(`image: postgres:17, ${fromSecret('POSTGRES_PASSWORD', 'admin')}`, 5432);
const MYSQL = database(`image: mysql:8.4, ${fromSecret('MYSQL_ROOT_PASSWORD', 'admin')}`, 3306);
const REDIS = database(`image: redis:7, args: [--requirepass, $(PW)], ${fromSecret('PW', 'admin')}`, 6379);
const psql = (pw: string, words = '-U postgres'): string =>
  secret('mine', pw) +
  app(`image: postgres:17, ${loop(`psql -h db ${words} -c "select 1"`)}, ${fromSecret('PGPASSWORD', 'mine')}`);
const SECRETS = /tulip|maple|dHVsaXA/;

const OF_LOGINS: Record<string, Mistake> = {
  'no mistake in a right password': { steps: [POSTGRES, psql('tulip')], names: [] },
  'a wrong password': {
    steps: [POSTGRES, psql('maple')],
    names: ['PGPASSWORD (the key pw of Secret mine)', 'POSTGRES_PASSWORD (the key pw of Secret admin)'],
    not: SECRETS,
  },
  'a newline after a password': { steps: [POSTGRES, psql('tulip\n')], names: ['Secret mine', 'newline'], not: SECRETS },
  'a password that is encoded twice': {
    steps: [POSTGRES, psql('dHVsaXA=')],
    names: ['Secret mine', 'base64'],
    not: SECRETS,
  },
  'a wrong user': { steps: [POSTGRES, psql('tulip', '-U shop')], names: ['user named shop'], not: /PGPASSWORD/ },
  'a wrong database': {
    steps: [POSTGRES, psql('tulip', '-U postgres -d shop')],
    names: ['"shop" does not exist'],
    not: /PGPASSWORD/,
  },
  'a wrong password for MySQL, in a Job': {
    steps: [
      MYSQL,
      'sleep 20',
      job(`image: mysql:8.4, ${script('mysql -h db -uroot -p$PW -e "select 1"')}, env: [{ name: PW, value: maple }]`),
    ],
    names: ['Access denied', 'variable PW', 'MYSQL_ROOT_PASSWORD'],
    not: SECRETS,
  },
  'no password for Redis': {
    steps: [REDIS, app(`image: redis:7, ${loop('redis-cli -h db incr visits')}`)],
    names: ['NOAUTH', 'no password', 'Secret admin'],
  },
  'a wrong password for Redis': {
    steps: [REDIS, app(`image: redis:7, ${loop('redis-cli -h db -a maple incr visits')}`)],
    names: ['from its command', 'Secret admin'],
    not: SECRETS,
  },
  'a wrong password for MongoDB': {
    steps: [
      database(
        'image: mongo:7, env: [{ name: MONGO_INITDB_ROOT_USERNAME, value: boss }, { name: MONGO_INITDB_ROOT_PASSWORD, value: tulip }]',
        27017,
      ),
      app(
        `image: mongo:7, ${loop('mongosh $URL --eval "db.stats()"')}, env: [{ name: URL, value: "mongodb://boss:maple@db" }]`,
      ),
    ],
    names: ['variable URL', 'MONGO_INITDB_ROOT_PASSWORD'],
    not: SECRETS,
  },
};

it.each(Object.entries({ ...OF_RBAC, ...OF_LOGINS }))('names %s', (_, mistake) => expectNamed(mistake));

it('forgets a refusal as soon as the permission is given, and once the password is right', () => {
  const cluster = clusterWith({
    steps: [POSTGRES, psql('maple'), kubectl('get pods', '').replaceAll('web', 'watcher')],
  });
  const said = (): string[] => cluster.diagnose({ forecast: false }).map(({ fact }) => fact.say);
  expect(said().sort()).toEqual(['login-refused', 'request-forbidden']);
  cluster.run('kubectl create rolebinding all --clusterrole=view --serviceaccount=default:default');
  expect(said()).toEqual(['login-refused']);
  cluster.run(`kubectl exec deploy/db -- psql -U postgres -c "alter user postgres password 'maple'"`);
  cluster.advance(6_000);
  expect(said()).toEqual([]);
});
