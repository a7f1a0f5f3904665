// @module-tag slow

import { describe, expect, it } from 'vitest';
import { quoted } from '../os/shell/state.ts';
import { sampleInCi } from './effort.ts';
import { bench, CERTIFICATE, configMap, nginx, pod, service, variables } from './routes-bench.ts';

const CONFIG = `
server {
  listen 80;
  absolute_redirect off;
  location = /ok { return 200 fine; }
  location = /broken { return 503; }
  location = /moved { return 302 /ok; }
  location = /moved-badly { return 302 /broken; }
  location = /loop { return 302 /loop; }
  location = /hang-up { return 444; }
  location = /slow { proxy_pass http://127.0.0.1:8080; }
  location = /database { proxy_pass http://127.0.0.1:6379; }
  location = /inner { proxy_pass http://127.0.0.1:81; }
}
server { listen 127.0.0.1:81; return 200 inner; }
server { listen 443 ssl; ${CERTIFICATE} return 200 secret; }`;
const IMAGES = configMap('orrery-images', {
  slow: 'image: slow\nports: [8080]\nroutes: [{delayMs: 3000, body: late}]',
});
const PORTS = [80, 443, 6379, 8080, 9];
const nodePortOf = (port: number): number => 30_000 + PORTS.indexOf(port);

/** nginx, Redis and a slow app on one address. */
const servers = (name: string, more: object = {}): object[] => {
  const volumeMounts = [{ name: 'config', mountPath: '/etc/nginx/conf.d' }];
  const containers = [
    { name: 'main', image: 'nginx:1.27', volumeMounts, ...more },
    { name: 'redis', image: 'redis:7' },
    { name: 'slow', image: 'slow' },
  ];
  return nginx(name, CONFIG, {}, { containers });
};

type Action = readonly [scheme: string, port: number, path: string, seconds: number, curl: string, probe: string];

/** What curl prints as its status and exit code, and the probe's complaint. */
const ACTIONS: readonly Action[] = [
  ['http', 80, '/ok', 1, '200 0', ''],
  ['http', 80, '/broken', 1, '503 0', 'statuscode: 503'],
  ['http', 80, '/moved', 1, '200 0', ''],
  ['http', 80, '/moved-badly', 1, '503 0', 'statuscode: 503'],
  ['http', 80, '/loop', 9, '000 47', 'stopped after 10 redirects'],
  ['http', 80, '/hang-up', 1, '000 52', 'EOF'],
  ['http', 80, '/inner', 1, '200 0', ''],
  ['http', 80, '/database', 1, '502 0', 'statuscode: 502'],
  ['http', 80, '/slow', 1, '000 28', 'context deadline exceeded'],
  ['http', 80, '/slow', 5, '200 0', ''],
  ['http', 8080, '/', 1, '000 28', 'context deadline exceeded'],
  ['http', 8080, '/', 5, '200 0', ''],
  ['https', 80, '/ok', 1, '000 35', 'server gave HTTP response to HTTPS client'],
  ['https', 443, '/', 1, '200 0', ''],
  ['http', 443, '/', 1, '400 0', 'statuscode: 400'],
  ['http', 6379, '/', 1, '000 52', 'EOF'],
  ['http', 9, '/', 1, '000 7', 'connection refused'],
];

describe('a request has one result by every route', () => {
  const { cluster, run, start, pod: podNamed, warnings } = bench({ workers: 2 });
  const ports = PORTS.map((port) => ({ name: `p${port}`, port, nodePort: nodePortOf(port) }));
  start(
    IMAGES,
    servers('web'),
    service('web', ports, 'NodePort'),
    pod('client', { image: 'curlimages/curl', command: ['sleep', 'inf'] }),
  );
  const host = podNamed('web').status?.podIP;
  const probed = ACTIONS.flatMap(([scheme, port, path, timeoutSeconds], n) => {
    const probe = (more: object): object => ({
      readinessProbe: {
        httpGet: { scheme: scheme.toUpperCase(), port, path, ...more },
        timeoutSeconds,
        initialDelaySeconds: 20,
      },
    });
    return [...servers(`own-${n}`, probe({})), pod(`other-${n}`, { image: 'nginx:1.27', ...probe({ host }) })];
  });
  start(probed);
  run(
    `kubectl port-forward web ${PORTS.map((port) => `${10_000 + port}:${port}`).join(' ')} >/dev/null 2>&1 & sleep 1`,
  );

  it.each(
    sampleInCi(
      ACTIONS.map((action, n) => [...action, n] as const),
      4,
    ),
  )('%s to port %d, %s, within %d s', (scheme, port, path, seconds, said, complaint, n) => {
    const curl = (place: string): string =>
      `curl -skL -m ${seconds} -o /dev/null -w '%{http_code} ' ${scheme}://${place}${path}; echo $?`;
    const routes: Record<string, string> = {
      'a pod, by the Service': quoted(['kubectl', 'exec', 'client', '--', 'sh', '-c', curl(`web:${port}`)]),
      'the pod itself': quoted(['kubectl', 'exec', 'web', '-c', 'main', '--', 'sh', '-c', curl(`localhost:${port}`)]),
      'a node': quoted(['ssh', 'kind-worker', curl(`${host}:${port}`)]),
      'a node, by its own node port': quoted(['ssh', 'kind-worker', curl(`localhost:${nodePortOf(port)}`)]),
      'the laptop': curl(`kind-worker2:${nodePortOf(port)}`),
      // kubectl ends when nobody listens in the pod.
      ...(port !== 9 && { 'a forwarded port': `sleep 5; ${curl(`localhost:${10_000 + port}`)}` }),
    };
    for (const [route, line] of Object.entries(routes)) expect([route, run(line)]).toEqual([route, said]);

    for (const name of [`own-${n}`, `other-${n}`]) {
      const isReady = podNamed(name).status?.containerStatuses?.find((one) => one.name === 'main')?.ready;
      expect([name, isReady]).toEqual([name, complaint === '']);
      expect(warnings(name)).toMatch(complaint || /^$/);
    }

    // Users follow no redirects.
    if (/moved|loop/.test(path)) return;
    const [tested] = cluster
      .fork()
      .testRequests([{ to: `${scheme}://${host}:${port}${path}`, from: 'Pod/default/client' }], seconds * 1000);
    expect(tested?.status ?? 0).toBe(Number(said.slice(0, 3)));
  });

  it('goes to the proxy that a variable names', () => {
    const line = `for no in a ${host}; do no_proxy=$no http_proxy=127.0.0.1:9 curl -s -o /dev/null ${host}/ok; echo $?; done`;
    for (const start of ['kubectl exec client -- sh -c', 'ssh kind-worker'])
      expect(run(`${start} ${quoted([line])}`)).toBe('7\n0');
  });

  it('waits equally long for a connection that nobody answers', () => {
    const line = `curl -s -o /dev/null -w '%{time_total}' 10.96.99.99`;
    for (const start of ['kubectl exec client -- sh -c', 'ssh kind-worker', 'sh -c'])
      expect(run(`${start} ${quoted([line])} 2>/dev/null`)).toMatch(/^130\./);
  });
});

describe('a command does the same however it is started', () => {
  const LOGIN = `psql -h db -U postgres -tAc 'select 1'`;
  const SPELLINGS = [
    `PGPASSWORD=% ${LOGIN}`,
    `env PGPASSWORD=% ${LOGIN}`,
    `export PGPASSWORD=%; ${LOGIN}`,
    `PGPASSWORD=% sh -c "${LOGIN}"`,
    `PGPASSWORD=% timeout 9 ${LOGIN}`,
    `f() { ${LOGIN}; }; PGPASSWORD=% f`,
    `echo 'select 1' | PGPASSWORD=% psql -h db -U postgres -tA`,
    `(PGPASSWORD=% exec ${LOGIN})`,
    `x=$(PGPASSWORD=% ${LOGIN}) && test -z "$PGPASSWORD"`,
    `PGPASSWORD=% ${LOGIN} && test -z "$PGPASSWORD"`,
    `PGPASSWORD=% ${LOGIN} & wait $!`,
  ];
  const { run, start, pod: podNamed } = bench();
  const idle = { image: 'postgres:16', command: ['sleep', 'inf'] };
  start(
    pod('db', { image: 'postgres:16', env: variables({ POSTGRES_PASSWORD: 'right' }) }),
    service('db', [{ port: 5432 }]),
    pod('client', idle),
  );

  it.each(
    sampleInCi(
      SPELLINGS.map((spelling, n) => [spelling, n] as const),
      3,
    ),
  )('%s', (spelling, n) => {
    for (const password of ['right', 'wrong']) {
      const command = ['sh', '-c', spelling.replace('%', password)];
      const name = (route: string): string => `${route}-${password}-${n}`;
      const once = { restartPolicy: 'Never' };
      start(
        pod(name('command'), { ...idle, command }, once),
        pod(name('probe'), { ...idle, readinessProbe: { exec: { command } } }),
        pod(name('hook'), { ...idle, lifecycle: { postStart: { exec: { command } } } }, once),
      );
      const isReady = (route: string): boolean => podNamed(name(route)).status?.containerStatuses?.[0]?.ready === true;
      const works = {
        exec: run(`${quoted(['kubectl', 'exec', 'client', '--', ...command])} >/dev/null 2>&1; echo $?`) === '0',
        command: podNamed(name('command')).status?.phase === 'Succeeded',
        probe: isReady('probe'),
        hook: isReady('hook'),
      };
      const isRight = password === 'right';
      expect(works).toEqual({ exec: isRight, command: isRight, probe: isRight, hook: isRight });
    }
  });
});

describe('probes and hooks are as strict as the kubelet', () => {
  const probe = (httpGet: object): object => ({ readinessProbe: { httpGet, initialDelaySeconds: 9 } });
  const redirect = (to: string): string => `server { listen 80; return 301 ${to}; } server { listen 81; return 500; }`;
  it.each(
    sampleInCi(
      [
        [
          'a redirect to HTTPS',
          redirect('https://$host/'),
          probe({ port: 80 }),
          /Get "https:\/\/[\d.]+\/": dial tcp [\d.]+:443: connect: connection refused/,
        ],
        ['a redirect to another port', redirect('http://$host:81/'), probe({ port: 80 }), /statuscode: 500/],
        [
          'a redirect to another host',
          redirect('https://example.com/'),
          probe({ port: 80 }),
          /^Readiness probe warning: Probe terminated redirects/,
        ],
        [
          "the node's loopback",
          'server { listen 80; return 200; }',
          probe({ port: 80, host: '127.0.0.1' }),
          /127.0.0.1:80: connect: connection refused/,
        ],
        [
          "a Service's name",
          'server { listen 80; return 200; }',
          probe({ port: 80, host: 'kubernetes' }),
          /lookup kubernetes: no such host/,
        ],
        [
          'a variable',
          '',
          { env: variables({ A: '/nothing' }), readinessProbe: { exec: { command: ['cat', '$(A)'] } } },
          /cat: \/nothing/,
        ],
        ['a TCP hook', '', { lifecycle: { postStart: { tcpSocket: { port: 80 } } } }, /PostStartHook failed/],
      ],
      3,
    ),
  )('%s', (_name, config, container, complaint) => {
    const { start, warnings } = bench();
    start(nginx('web', config, container));
    expect(warnings('web')).toMatch(complaint);
  });
});

it('nc answers an HTTP probe only with a response from its input', () => {
  const { start, pod: podNamed } = bench();
  const scripts = ['nc -lk -p 80', 'echo hi | nc -l -p 80', 'printf "HTTP/1.1 500 No\\r\\n\\r\\n" | nc -l -p 80'];
  scripts.push('printf "HTTP/1.1 200 OK\\r\\n\\r\\nhi" | nc -l -p 80');
  const probed = (script: string, n: number): object =>
    pod(`nc-${n}`, {
      image: 'busybox',
      command: ['sh', '-c', `while true; do ${script}; done`],
      readinessProbe: { httpGet: { port: 80 } },
    });
  start(scripts.map(probed));
  const ready = scripts.map((_, n) => podNamed(`nc-${n}`).status?.containerStatuses?.[0]?.ready);
  expect(ready).toEqual([false, false, false, true]);
});

it('psql logs in from a node and the laptop as it does from a pod', () => {
  const { start, run, pod: podNamed } = bench();
  const image = 'postgres:17';
  start(
    pod('db', { image, env: variables({ POSTGRES_PASSWORD: 'right' }) }),
    pod('client', { image, command: ['sleep', '9999'] }),
    service('db', [{ port: 5432, nodePort: 30_432 }], 'NodePort'),
  );
  for (const password of ['right', 'wrong']) {
    const login = `env PGPASSWORD=${password} psql -h ${podNamed('db').status?.hostIP} -p 30432 -U postgres -tAc 'select 1'`;
    const places = ['kubectl exec client -- ', 'docker exec kind-worker ', ''];
    const said = password === 'right' ? /^1$/ : /password authentication failed/;
    expect(places.map((place) => run(place + login))).toEqual(places.map(() => expect.stringMatching(said)));
  }
});

it.each(
  sampleInCi(
    [
      // biome-ignore lint/suspicious/noTemplateCurlyInString: it is the shell's.
      ['(exit 1) | (exit 2) | (exit 3) | true; echo ${PIPESTATUS[@]}', '1 2 3 0'],
      // biome-ignore lint/suspicious/noTemplateCurlyInString: it is the shell's.
      ['echo a | grep b | cat; echo ${PIPESTATUS[@]}; false; echo ${PIPESTATUS[@]} ${PIPESTATUS[0]}', '0 1 0\n1 1'],
      ['set -o pipefail; (exit 4) | (exit 5) | cat; echo $?', '5'],
      ['{ time ! false; } 2>/dev/null; echo $?; { time ! true | true; } 2>/dev/null; echo $?', '0\n1'],
    ],
    2,
  ),
)('the laptop and a pod agree with bash on %s', (script, said) => {
  const { start, run } = bench();
  start(pod('shell', { image: 'debian', command: ['sleep', '9999'] }));
  expect([run(script), run(quoted(['kubectl', 'exec', 'shell', '--', 'bash', '-c', script]))]).toEqual([said, said]);
});
