import { describe, expect, it } from 'vitest';
import { typist } from '../../../testing/typist.ts';
import { examples } from '../examples/index.ts';

const { cluster, run } = typist();
run('kubectl run web --image=nginx --port=80 --expose && kubectl wait --for=condition=Ready pod/web && sleep 2');

describe('jq', () => {
  run(`echo '{"items":[{"n":"b","v":2,"l":{"a.b":"x"}},{"n":"a","v":1}]}' > in.json`);
  it.each([
    ['.items[] | select(.v > 1 and (.n | test("^b"))) | .l."a.b"', 'x'],
    ['[.items[].l[]?]', '["x"]'],
    ['.items | sort_by(.v) | map("\\(.n)=\\(.v * 2 - 1)") | join(",")', 'a=1,b=3'],
    ['.items[1] | {n, none: (.l // "-")} | with_entries(.key |= ascii_upcase)', '{"N":"a","NONE":"-"}'],
    ['del(.items[0], .nothing.there) | .items[0].v += 4', '{"items":[{"n":"a","v":5}]}'],
    ['reduce .items[] as $one (0; . + $one.v)', '3'],
    ['.items[-1:][] | [.n, if .v == 1 then "one" else null end] | @csv', '"a","one"'],
    ['[.. | numbers] | unique', '[1,2]'],
    ['def twice(f): f * 2; def sum($n): if $n > 0 then $n + sum($n - 1) else 0 end; twice(sum(3))', '12'],
    ['[foreach .items[] as {$n, v: $by} (0; . + $by; [$n, .])]', '[["b",2],["a",3]]'],
    ['"a:1:2" | [capture("(?<x>.*?):").x, gsub("(?<d>[0-9])"; .d + .d), splits(":1")]', '["a","a:11:22","a",":2"]'],
    ['walk(objects |= del(.l, .v))', '{"items":[{"n":"b"},{"n":"a"}]}'],
    [`"${'a'.repeat(60)}!" | test("^(a+)+$")`, 'false'],
    ['def f: f; f', expect.stringContaining('deeper than this model allows')],
    ['.items.n', expect.stringContaining('Cannot index array with')],
    ['.items[', expect.stringContaining('syntax error, unexpected end of file')],
    ['nope', expect.stringContaining('nope/0 is not defined')],
    ['[range(1e12)]', expect.stringContaining('more steps than this model allows')],
  ])('%s', (filter, printed) => expect(run(`jq -rc '${filter}' in.json`)).toEqual(printed));
});

describe('addresses', () => {
  it('every example is taken by the server, and needs no download', () => {
    run('for n in mem cpu qos; do kubectl create ns $n-example; done; sleep 1');
    run('for n in gateway-system ingress-nginx metallb-system; do kubectl create ns $n; done');
    expect(examples().size).toBeGreaterThanOrEqual(40);
    expect(
      run(
        "kubectl create -R -f examples --dry-run=server 2>&1 | grep -vE 'created \\(server|namespaces .* already exists'",
      ),
    ).toBe('');
    expect(run('kubectl apply -f https://k8s.io/examples/pods/inject/secret.yaml')).toMatch(
      /built-in version.*\nsecret\/test-secret created$/,
    );
  });

  it('others are left to whoever shows the terminal, to be read only, and never private ones', () => {
    expect(run('kubectl apply -f https://files.invalid/a.yaml')).toMatch(/^error: Get .*a program fetches nothing/);
    expect(run('curl -d a=b https://files.invalid/')).toContain('can only be read');
    expect(run('curl -m 1 192.0.2.1; curl printer.local')).toBe(
      'curl: (28) Connection timed out after 1000 milliseconds\ncurl: (6) Could not resolve host: printer.local',
    );
  });
});

describe('ports and jobs', () => {
  it('a proxy leads to a Service until it is killed', () => {
    expect(run('kubectl proxy > log & sleep 1; cat log')).toContain('Starting to serve on 127.0.0.1:8001');
    expect(run('kubectl proxy')).toContain('address already in use');
    expect(run('curl localhost:8001/api/v1/namespaces/default/services/web:80/proxy/ | grep title')).toContain(
      'Welcome to nginx!',
    );
    expect(run('kill $!; curl localhost:8001; jobs')).toMatch(/^curl: \(7\).*\n\[1\]\+ +Terminated/);
  });

  it('a forward to a port on which nothing listens ends with the first request', () => {
    expect(run('kubectl port-forward web 90:81 & sleep 1; curl localhost:90; jobs')).toMatch(/lost connection to pod/);
  });
});

describe('a node', () => {
  it('has files of its own, and reaches what the laptop does not', () => {
    run('IP=$(kubectl get svc web -o jsonpath={.spec.clusterIP})');
    expect(run('curl -sm 1 $IP; echo $?; ssh kind-worker curl -so /dev/null -w %{http_code} $IP')).toBe('28\n200');
    run('ssh kind-worker');
    expect(run('touch /tmp/here; hostname; ls /etc/kubernetes')).toMatch(/^kind-worker\nkubelet.conf/);
    run('exit');
    expect(run('ls /tmp; crictl ps')).toMatch(/^bash: crictl: command not found\norrery: .*ssh NODE/);
  });

  it('restarts a container that crictl stops, and is NotReady without its kubelet', () => {
    run("ssh kind-worker 'crictl stop $(crictl ps --name web -q)'; sleep 5");
    expect(run('kubectl get pod web -o jsonpath={..restartCount}')).toBe('1');
    expect(run('ssh kind-worker systemctl stop kubelet; sleep 60; kubectl get node kind-worker')).toContain('NotReady');
    expect(run('ssh kind-worker sudo systemctl start kubelet; sleep 20; kubectl get node kind-worker')).toContain(
      ' Ready',
    );
  });
});

it('a certificate makes a user with its groups', () => {
  run('scp kind-control-plane:/etc/kubernetes/pki/ca.crt kind-control-plane:/etc/kubernetes/pki/ca.key .');
  run('openssl req -x509 -keyout k -out c -subj /CN=ana/O=ops');
  expect(run('kubectl auth whoami --client-certificate=c --client-key=k')).toContain('Unauthorized');
  run('openssl req -new -key k -subj /CN=ana/O=ops | openssl x509 -req -CA ca.crt -CAkey ca.key -out c');
  expect(run('kubectl auth whoami --client-certificate=c --client-key=k')).toMatch(
    /ana\nGroups +\[ops system:authenticated\]/,
  );
});

it.each([
  ['kube', ['kubectl']],
  ['kubectl rollout re', ['restart', 'resume']],
  ['kubectl get deploym', ['deployments']],
  ['echo $(kubectl logs w', ['web']],
  ['kubectl -n kube-system describe deploy/c', ['deploy/coredns']],
  ['kubectl get po --namespace=kube-s', ['--namespace=kube-system']],
  ['kubectl drain --ignore-d', ['--ignore-daemonsets']],
  ['kubectl apply -f examples/deb', ['examples/debug/']],
  ['docker pu', ['pull', 'push']],
  ['docker build exa', ['examples/']],
  ['kind load ', ['docker-image']],
])('Tab after "%s"', (line, words) => expect(cluster.completions('1', line)).toEqual(words));

describe('the shell of the laptop', () => {
  it.each([
    ["ssh-keygen -qf id -N ''; stat -c '%a %n' id id.pub", '600 id\n644 id.pub'],
    [
      'mkdir kz; echo "configMapGenerator: [{name: a}]" > kz/kustomization.yaml; kustomize build kz | grep kind',
      'kind: ConfigMap',
    ],
    [
      'echo "172.18.0.2 shop.test" | sudo tee -a /etc/hosts >/dev/null; ping -c1 shop.test | head -1',
      'PING shop.test (172.18.0.2): 56 data bytes',
    ],
    ['timeout 3 watch -t echo seen | grep -c seen', '2'],
    ['timeout 3 kubectl get pod web -w -o name; echo $?; kubectl label pod web a=b', 'pod/web\n124\npod/web labeled'],
    ["sh -c '(sleep 2; echo one; exit 3) & wait $!; echo two $?'", expect.stringMatching(/one\ntwo 3$/)],
    [String.raw`kubectl get pod nope |& grep -oP '\(\K.+?(?=F)'`, expect.stringMatching(/Not$/)],
    ['diff <(seq 3) <(seq 2 5)', '1d0\n< 1\n3a3,4\n> 4\n> 5'],
  ])('%s', (line, printed) => expect(run(line)).toEqual(printed));
});
