/** Ways in which a user gives a value to a Secret, or logs in with it. */
import { encodeBase64 } from '../../engine/cluster.ts';
import { passwordComment } from '../../model/network/password-fields.ts';
import type { Act } from '../../model/protocol/act.ts';
import { quoted } from '../../model/text/shell-word.ts';

/** A string is a line that is typed. */
export type Way = (name: string, value: string) => readonly (Act | string)[];

const json = JSON.stringify;
const manifest = (name: string, body: string): string =>
  `apiVersion: v1\nkind: Secret\nmetadata:\n  name: ${name}\n${body}\n`;
const plainly = (name: string, value: string): string => manifest(name, `stringData:\n  entry: ${json(value)}`);
const apply = (text: string): Act => ({ act: 'apply', text });
const copy = (files: Record<string, string>): Act => ({ act: 'copyFiles', terminal: '1', files });
const create = (name: string, flags: string): string => `kubectl create secret generic ${name} ${flags}`;
const pem = (type: string, body: string): string => `-----BEGIN ${type}-----\n${body}\n-----END ${type}-----\n`;
const wrapped = (text: string, indent: string): string => text.replace(/.{76}(?!$)/g, `$&\n${indent}`);
const dockerConfig = (value: string): string =>
  json({ auths: { 'registry.example.com': { auth: encodeBase64(`robot:${value}`) } } });

const chart = (name: string, entry: string, value = 'none'): Act =>
  copy({
    [`${name}/Chart.yaml`]: `apiVersion: v2\nname: ${name}\nversion: 0.1.0\n`,
    [`${name}/values.yaml`]: `colour: ${json(value)}\n`,
    [`${name}/templates/one.yaml`]: manifest(name, `data:\n  entry: {{ ${entry} | b64enc }}`),
  });

const built = (name: string, file: string, text: string): (Act | string)[] => [
  copy({ [`${name}/Dockerfile`]: 'FROM alpine\nCOPY . .\n', [`${name}/${file}`]: text }),
  `docker build -t ${name} ${name}`,
];
const query = (value: string): string =>
  `user=a&word=${encodeURIComponent(value).replaceAll("'", '%27').replaceAll('%20', '+').replaceAll('!', '%21').replaceAll('~', '%7E')}`;
const fromForm = (line: string): string[] => [line + passwordComment(['word'])];
const postedInBase64 = (body: string): string[] =>
  fromForm(`echo ${encodeBase64(body)} | base64 -d | curl localhost:9 --data-binary @-`);

/** Each of these ends with a Secret of that name in the cluster. */
export const SECRET_WAYS: Readonly<Record<string, Way>> = {
  stringData: (name, value) => [apply(plainly(name, value))],
  data: (name, value) => [apply(manifest(name, `data:\n  entry: ${encodeBase64(value)}`))],
  'flow style': (name, value) => [apply(manifest(name, `stringData: { entry: '${value.replaceAll("'", "''")}' }`))],
  JSON: (name, value) => [
    apply(json({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { a: value } })),
  ],
  'a block of settings': (name, value) => [
    apply(manifest(name, `stringData:\n  app.ini: |\n    [main]\n    colour = ${value}\n    debug = true`)),
  ],
  'wrapped base64': (name, value) => [
    apply(
      manifest(
        name,
        `data:\n  entry: |\n    ${wrapped(encodeBase64(`first=${'ab'.repeat(23)}\nsecond=${value}\n`), '    ')}`,
      ),
    ),
  ],
  'a URL': (name, value) => [
    create(name, `--from-literal=${quoted(`url=redis://app:${encodeURIComponent(value)}@cache:6379/0`)}`),
  ],
  '--from-literal': (name, value) => [create(name, `--from-literal=entry=${quoted(value)}`)],
  'a continued line': (name, value) => [create(name, '\\'), `  --from-literal ${quoted(`entry=${value}`)}`],
  'a variable': (name, value) => [`export V=${quoted(value)}`, create(name, '--from-literal=entry="$V"')],
  'a variable in a longer value': (name, value) => [
    `V=${quoted(value)}`,
    create(name, '--from-literal=entry="x-$V-y"'),
  ],
  read: (name, value) => ['read -r R', value, create(name, '--from-literal=entry="$R"')],
  'a loop': (name, value) => [`for v in ${quoted(value)}; do ${create(name, '--from-literal=entry="$v"')}; done`],
  '--from-file': (name, value) => [`echo -n ${quoted(value)} > ${name}.txt`, create(name, `--from-file=${name}.txt`)],
  'a directory': (name, value) => [copy({ [`${name}/entry`]: `${value}\n` }), create(name, `--from-file=${name}`)],
  '--from-env-file': (name, value) => [
    copy({ [`${name}.env`]: `A=${value}\n` }),
    create(name, `--from-env-file=${name}.env`),
  ],
  'a saved file': (name, value) => [
    { act: 'saveFile', path: `${name}.yaml`, text: plainly(name, value) },
    `kubectl apply -f ${name}.yaml`,
  ],
  vi: (name, value) => [
    `vi ${name}`,
    { act: 'leaveEditor', terminal: '1', text: value },
    create(name, `--from-file=a=${name}`),
  ],
  'a here-document': (name, value) => ["kubectl apply -f - <<'EOF'", ...plainly(name, value).trim().split('\n'), 'EOF'],
  'echo | base64': (name, value) => [
    `kubectl apply -f - <<EOF\n${manifest(name, `data:\n  entry: $(echo -n ${quoted(value)} | base64)`)}EOF`,
  ],
  'base64 that is pasted': (name, value) => [
    `echo -n ${quoted(value)} | base64`,
    apply(manifest(name, `data:\n  entry: ${encodeBase64(value)}`)),
  ],
  'docker-registry': (name, value) => [
    `kubectl create secret docker-registry ${name} --docker-username=robot --docker-password=${quoted(value)}`,
  ],
  'a Docker configuration': (name, value) => [
    apply(
      manifest(
        name,
        `type: kubernetes.io/dockerconfigjson\ndata:\n  .dockerconfigjson: ${encodeBase64(dockerConfig(value))}`,
      ),
    ),
  ],
  tls: (name, value) => [
    copy({
      [`${name}.crt`]: pem('CERTIFICATE', 'MIIBszCCAVmgAwIBAgIUQ2VydGlmaWNhdGU0'),
      [`${name}.key`]: pem('PRIVATE KEY', encodeBase64(`key ${value}`.padEnd(45, '#'))),
    }),
    `kubectl create secret tls ${name} --cert=${name}.crt --key=${name}.key`,
  ],
  patch: (name, value) => [
    create(name, ''),
    `kubectl patch secret ${name} -p ${quoted(json({ stringData: { a: value } }))}`,
  ],
  'a JSON patch': (name, value) => [
    create(name, ''),
    `kubectl patch secret ${name} --type=json -p ${quoted(json([{ op: 'add', path: '/stringData', value: { a: value } }]))}`,
  ],
  edit: (name, value) => [
    create(name, ''),
    `kubectl edit secret ${name}`,
    {
      act: 'leaveEditor',
      terminal: '1',
      text: manifest(name, `  namespace: default\ndata:\n  a: ${encodeBase64(value)}`),
    },
  ],
  'a real client': (name, value) => [
    {
      act: 'request',
      request: {
        method: 'POST',
        path: '/api/v1/namespaces/default/secrets',
        body: { apiVersion: 'v1', kind: 'Secret', metadata: { name }, data: { entry: encodeBase64(value) } },
      },
    },
  ],
  'helm --set': (name, value) => [
    chart(name, '.Values.colour'),
    `helm install ${name} ./${name} --set ${quoted(`colour=${value}`)}`,
  ],
  "a chart's values": (name, value) => [
    chart(name, 'printf "user-%s" .Values.colour', value),
    `helm install ${name} ./${name}`,
  ],
  kustomize: (name, value) => [
    copy({
      [`${name}/kustomization.yaml`]: `generatorOptions:\n  disableNameSuffixHash: true\nsecretGenerator:\n- name: ${name}\n  literals:\n  - a=${value}\n`,
    }),
    `kubectl apply -k ${name}`,
  ],
};

/** These leave no Secret in the cluster. */
export const OTHER_WAYS: Readonly<Record<string, Way>> = {
  deleted: (name, value) => [apply(plainly(name, value)), `kubectl delete secret ${name}`],
  refused: (name, value) => [create(name, `-n nowhere --from-literal=entry=${quoted(value)}`)],
  mistyped: (name, value) => [`kubectl craete secret generic ${name} --from-literal=entry=${quoted(value)}`],
  'broken YAML': (name, value) => [apply(`${plainly(name, value)}  - [`)],
  'not encoded': (name, value) => [apply(manifest(name, `data:\n  entry: ${json(value)}`))],
  'a dry run': (name, value) => [copy({ [name]: value }), create(name, `--from-file=${name} --dry-run=client -o yaml`)],
  'only shown': (name, value) => [copy({ [name]: plainly(name, value) }), `cat ${name}`],
  'never read': (name, value) => [copy({ [`${name}/.env`]: `A=${value}`, [`${name}/b`]: 'b' }), `ls -la ${name}`],
  'saved and never read': (name, value) => [{ act: 'saveFile', path: name, text: value }],
  'written in vi and never read': (name, value) => [`vi ${name}`, { act: 'leaveEditor', terminal: '1', text: value }],
  'docker login': (_, value) => [`docker login -u robot -p ${quoted(value)} registry.example.com`],
  'the prompts of docker login': (name, value) => [`docker login ${name}.example.com`, 'robot', value],
  'docker login, pasted with its answers': (name, value) => [`docker login ${name}.example.com\nrobot\n${value}`],
  'a pipe to docker login': (_, value) => [
    `printf %s ${quoted(value)} | docker login --username robot --password-stdin`,
  ],
  '--password-stdin': (_, value) => [
    `echo ${quoted(value)} | helm registry login example.com -u robot --password-stdin`,
  ],
  'helm repo add': (name, value) => [
    `helm repo add ${name} https://example.com --username robot --password ${quoted(value)}`,
  ],
  'a token': (name, value) => [`T=${quoted(value)}`, `kubectl config set-credentials ${name} --token="$T"`],
  'a kubeconfig': (name, value) => [
    copy({ [name]: `kind: Config\nusers:\n- name: me\n  user:\n    token: ${json(value)}\n` }),
    `kubectl --kubeconfig ${name} config view`,
  ],
  psql: (_, value) => [`kubectl exec none -- env PGPASSWORD=${quoted(value)} psql -c 'select 1'`],
  mysql: (_, value) => [`kubectl exec none -- mysql -uroot -p${quoted(value)}`],
  'curl -u': (_, value) => [`curl -u ${quoted(`robot:${value}`)} localhost:9`],
  'a URL with a password': (_, value) => [`curl ${quoted(`http://robot:${encodeURIComponent(value)}@localhost:9/`)}`],
  'a header': (_, value) => [`curl -H 'Authorization: Basic ${encodeBase64(`robot:${value}`)}' localhost:9`],
  '.env in an image': (name, value) => built(name, '.env', `PORT=3000\nAPI_KEY=${value}\n`),
  '.env.local with quotes and CRLF': (name, value) =>
    built(name, '.env.local', `\uFEFFexport API_KEY=\`${value}\` # ours\r\n# OLD_KEY=${value}\r\n`),
  '.env from echo': (_, value) => [`echo ${quoted(`API_KEY=${value}`)} >> .env`],
  '--env-file': (name, value) => [
    copy({ [`${name}.list`]: `API_KEY=${value}\n` }),
    `docker run --env-file ${name}.list alpine true`,
  ],
  '.npmrc in an image': (name, value) => built(name, '.npmrc', `//npm.example.com/:_authToken=${json(value)}\n`),
  'a private key in an image': (name, value) =>
    built(
      name,
      'id_rsa',
      pem('RSA PRIVATE KEY', `Proc-Type: 4,ENCRYPTED\n\n${encodeBase64(`key ${value}`.padEnd(45, '#'))}`),
    ),
  'a posted form': (_, value) => fromForm(`curl localhost:9 --data-binary ${quoted(query(value))}`),
  'a form with GET': (_, value) => fromForm(`curl ${quoted(`localhost:9/?${query(value)}`)}`),
  'a multipart form': (_, value) =>
    postedInBase64(`--b\r\nContent-Disposition: form-data; name="word"\r\n\r\n${value}\r\n--b--\r\n`),
  'a form in plain text': (_, value) => postedInBase64(`user=a\r\nword=${value}\r\n`),
  htpasswd: (name, value) => [`htpasswd -bc ${name} robot ${quoted(value)}`],
};
