import { describe, expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();
const IMAGE = 'registry.k8s.io/e2e-test-images/agnhost:2.59';

function start(name: string, args: string, ports: readonly string[] = [], env: object[] = []): void {
  const containers = [{ name: 'main', image: IMAGE, args: args.split(' '), env }];
  const labels = { app: name };
  cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels }, spec: { containers } }));
  if (ports.length === 0) return;
  const listed = ports.map((text) => {
    const [port, protocol = 'TCP'] = text.split('/');
    return { name: `${protocol.toLowerCase()}${port}`, port: Number(port), protocol };
  });
  const spec = { selector: labels, ports: listed };
  cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec }));
}

start('client', 'pause');
start('echo', 'netexec --sctp-port=8082 --delay-shutdown=20', ['8080', '8081/UDP', '8082/SCTP', '9/UDP', '8081']);
start('other', 'netexec --udp-port=-1', ['8080']);
start('names', 'serve-hostname --http=false --tcp --udp', ['9376', '9376/UDP']);
const values = { SERVE_PORT_80: '<a href="/next">on</a>', SERVE_TLS_PORT_443: 'secret' };
start(
  'porter',
  'porter',
  ['80', '443'],
  Object.entries(values).map(([name, value]) => ({ name, value })),
);
start('json', 'porter --json-response', [], [{ name: 'SERVE_PORT_80', value: 'x' }]);
start('agnhost-primary', 'guestbook --http-port=6379', ['6379']);
start('agnhost-replica', 'guestbook --http-port=6379 --replicaof=agnhost-primary', ['6379']);
start('frontend', 'guestbook', ['80']);
cluster.advance(60_000);

const inClient = (script: string): string => run(`kubectl exec client -- sh -c '${script}'`);
const dial = (query: string): unknown => JSON.parse(inClient(`curl -s "other:8080/dial?${query}"`));

describe('netexec', () => {
  it.each([
    ['curl -s echo:8080/hostname', /^echo$/],
    ['curl -s "echo:8080/echo?msg=a+b&code=418" -w %{http_code}', /^a b418$/],
    ['curl -s echo:8080/header?key=X-A -H "X-A: 1"', /^1$/],
    ['curl -s -w %{http_code} echo:8080/healthz other:8080/healthz', /^200412$/],
    [
      'curl -s "echo:8080/shell?cmd=hostname%3Bcurl+-s+other:8080/hostname%3Bexit+3"',
      /^{"error":"exit status 3","output":"echo\\nother"}$/,
    ],
    ['echo hostName | nc -u -w 1 echo 8081', /^echo$/],
    ['echo hostName | nc -u -w 1 echo 8080; echo silent', /^silent$/],
    ['echo hostName | nc -w 1 echo 8080', /^HTTP\/1.1 400 Bad Request/],
    ['echo hostName | nc -v -w 1 echo 8081', /Connection refused/],
    ['printf "GET /hostname HTTP/1.0\\r\\n\\r\\n" | nc echo 8080', /^HTTP\/1.1 200 OK.*\necho$/s],
    ['nc names 9376; echo; echo x | nc -u -w 1 names 9376', /^names\nnames$/],
  ])('%s', (script, printed) => expect(inClient(script)).toMatch(printed));

  it.each(['http&port=8080', 'udp&port=8081', 'sctp&port=8082'])('dials %s as often as it is asked to', (way) => {
    expect(dial(`host=echo&request=hostname&tries=3&protocol=${way}`)).toEqual({ responses: ['echo', 'echo', 'echo'] });
  });

  it('reports what it cannot dial', () => {
    expect(dial('host=echo&request=hostname&protocol=udp&port=9')).toEqual({
      errors: [expect.stringContaining('connection refused')],
    });
    expect(inClient('curl -s "other:8080/dial?host=nobody&port=1&request=x"')).toContain('no such host');
  });

  it('logs what it is sent', () => {
    inClient('echo "echo hi" | nc -u -w 1 echo 8081');
    expect(run('kubectl logs echo --tail=1')).toMatch(/Echoing hi to UDP client 10\.244\./);
  });

  it('dials for a node too', () => {
    const address = run('kubectl get service other -o jsonpath={.spec.clusterIP}');
    const url = `${address}:8080/dial?host=echo&port=8080&request=hostname&tries=2`;
    expect(run(`ssh kind-worker "curl -s '${url}'"`)).toBe('{"responses":["echo","echo"]}');
  });

  it('an exec adds no line end to what its command prints', () => {
    expect(run('kubectl exec client -- curl -s echo:8080/hostname | wc -c')).toBe('4');
  });
});

describe('connect', () => {
  it.each([
    ['echo:8080', /^$/],
    ['echo:8081', /^REFUSED/],
    ['echo:1 --timeout=1s', /^TIMEOUT/],
    ['nobody:1', /^DNS: /],
    ['echo:8081 --protocol=udp', /^$/],
    ['echo:8081 --protocol=udp --udp-data=what --timeout=1s', /^TIMEOUT/],
    ['echo:8082 --protocol=sctp --timeout=1s', /^$/],
    ['echo', /^UNKNOWN/],
  ])('%s', (words, printed) => expect(inClient(`/agnhost connect ${words}`)).toMatch(printed));
});

it('prints the settings of the resolver', () => {
  expect(inClient('/agnhost dns-suffix; /agnhost dns-server-list')).toBe(
    'default.svc.cluster.local,svc.cluster.local,cluster.local\n10.96.0.10',
  );
});

it('the guestbook writes to its primary and reads from a replica', () => {
  expect(inClient('curl -s "frontend/guestbook?cmd=set&key=k&value=v"')).toBe('{"message":"Updated"}');
  expect(inClient('curl -s "frontend/guestbook?cmd=get&key=k"')).toBe('{"data":"v"}');
  expect(run('kubectl logs agnhost-replica --tail=2')).toMatch(/GET \/set\?key=k&value=v\n.*GET \/get/);
});

describe("the API server's proxy", () => {
  const ask = (method: string, path: string) => cluster.request({ method, path: `/api/v1/namespaces/default/${path}` });

  it('passes on the method, the query and TLS', () => {
    for (const method of ['OPTIONS', 'PATCH', 'DELETE'])
      expect(ask(method, 'pods/json/proxy').body).toBe(`{"Method":"${method}","Body":"x"}`);
    expect(ask('GET', 'services/echo:tcp8080/proxy/echo?msg=a%26b').body).toBe('a&b');
    expect(ask('GET', 'services/https:porter:443/proxy/').body).toBe('secret');
    expect(ask('GET', 'services/porter:443/proxy/').status).toBe(400);
  });

  it('leads links and redirects through itself', () => {
    expect(ask('GET', 'pods/porter/proxy/').body).toBe(
      '<a href="/api/v1/namespaces/default/pods/porter/proxy/next">on</a>',
    );
    expect(ask('GET', 'pods/porter/proxy?a=b').status).toBe(301);
  });

  it('says why it reaches nobody', () => {
    expect(ask('GET', 'pods/porter:81/proxy/')).toMatchObject({
      status: 503,
      body: { message: expect.stringMatching(/^error trying to reach service: .*connection refused/) },
    });
    expect(ask('GET', 'services/porter:81/proxy/').body).toMatchObject({
      message: 'no service port 81 found for service "porter"',
    });
  });
});

it("a Service reaches a pod on the host's network that declares its port", () => {
  const containers = [{ name: 'main', image: IMAGE, args: ['serve-hostname'], ports: [{ containerPort: 9376 }] }];
  const spec = { hostNetwork: true, nodeName: 'kind-control-plane', containers };
  cluster.apply(
    JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'host', labels: { a: 'b' } }, spec }),
  );
  run('kubectl expose pod host');
  cluster.advance(20_000);
  expect(inClient('curl -s host:9376')).toBe('kind-control-plane');
});

it('a subcommand that is not modelled fails, also as the program of a pod', () => {
  run(`kubectl run check --image=${IMAGE} --restart=Never -- test-service-account-issuer-discovery`);
  cluster.advance(10_000);
  expect(run('kubectl get pod check -o jsonpath={.status.phase}')).toBe('Failed');
  expect(run('kubectl logs check')).toContain('is not modelled');
});

describe('ending', () => {
  it('netexec exits when it is told to', () => {
    inClient('curl -s "other:8080/exit?code=7"');
    cluster.advance(5_000);
    expect(run('kubectl get pod other -o jsonpath={..lastState.terminated.exitCode}')).toBe('7');
  });

  it('after SIGTERM netexec goes on serving for its delay, and is no longer ready', () => {
    const address = run('kubectl get pod echo -o jsonpath={.status.podIP}');
    run('kubectl delete pod echo --wait=false');
    cluster.advance(5_000);
    expect(inClient(`curl -s ${address}:8080/readyz ${address}:8080/hostname`)).toBe('shutting downecho');
    cluster.advance(20_000);
    expect(run('kubectl get pod echo')).toContain('NotFound');
  });
});
