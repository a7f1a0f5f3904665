// @module-tag slow

import { describe, expect, it } from 'vitest';
import { restore } from '../index.ts';
import { typeLine, typist } from './typist.ts';

/** Two versions of an app behind Services of their own, and a certificate for shop.test. */
function withShop(...installs: string[]): ReturnType<typeof typist> {
  const { cluster, run } = typist({ workers: 2 });
  for (const name of installs) run(`kubectl apply -f examples/install/${name}.yaml`);
  for (const n of [1, 2]) {
    run(`kubectl create deployment v${n} --image=gcr.io/google-samples/hello-app:${n}.0`);
    run(`kubectl expose deployment v${n} --port 80 --target-port 8080`);
  }
  run('openssl req -x509 -nodes -newkey rsa:2048 -keyout k.key -out c.crt -subj /CN=shop.test');
  run('kubectl create secret tls shop --cert c.crt --key k.key');
  cluster.advance(40_000);
  return { cluster, run };
}

const route = (name: string, rules: string, namespace = 'default'): string => `
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  parentRefs: [{name: web, namespace: default}]
  hostnames: [${name}.test]
  rules: ${rules}`;

describe('Gateway API', () => {
  const { cluster, run } = withShop('gateway-api');
  const apply = (text: string): void => {
    expect(cluster.apply(text).filter(({ verb }) => verb === 'failed')).toEqual([]);
    cluster.advance(15_000);
  };
  const curl = (name: string, path = '/', more = ''): string =>
    run(`curl -si -H 'Host: ${name}.test' ${more} '172.18.254.1${path}'`);
  const reasons = (name: string): string =>
    run(`kubectl get httproute ${name} -o jsonpath='{.status.parents[0].conditions[*].reason}'`);
  const V1 = 'backendRefs: [{name: v1, port: 80}]';
  const V2 = 'backendRefs: [{name: v2, port: 80}]';

  it('gives a Gateway a proxy and an address', () => {
    apply(`
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: web}
spec:
  gatewayClassName: orrery
  listeners:
  - {name: http, port: 80, protocol: HTTP}
  - {name: https, port: 443, protocol: HTTPS, hostname: shop.test, tls: {certificateRefs: [{name: shop}]}}`);
    expect(run('kubectl get gateway --no-headers')).toMatch(/^web +orrery +172.18.254.1 +True/);
    expect(curl('nobody')).toContain('404 Not Found');
  });

  it('prefers exact paths, then longer prefixes, then methods, headers and query parameters', () => {
    const ranks = [
      'path: {type: Exact, value: /a/b}',
      'path: {value: /a}',
      'method: POST',
      'headers: [{name: x, value: "1"}]',
      'queryParams: [{name: q, value: "1"}]',
    ];
    const rules = ranks.map((match, i) => {
      const filter = `{type: ResponseHeaderModifier, responseHeaderModifier: {set: [{name: rank, value: "${i}"}]}}`;
      return `{matches: [{${match}}], filters: [${filter}], ${V1}}`;
    });
    apply(route('ranks', `[${rules.reverse().join(', ')}]`));
    const all = "-X POST -H 'X: 1'";
    const answers = [
      curl('ranks', '/a/b?q=1', all),
      curl('ranks', '/a/c?q=1', all),
      curl('ranks', '/ab?q=1', all),
      curl('ranks', '/?q=1', "-H 'X: 1'"),
      curl('ranks', '/?q=1'),
    ];
    expect(answers.map((text) => /rank: (\d)/i.exec(text)?.[1]).join('')).toBe('01234');
  });

  it('splits the requests of users by weight, and ends TLS', () => {
    apply(route('shop', '[{backendRefs: [{name: v1, port: 80, weight: 90}, {name: v2, port: 80, weight: 10}]}]'));
    expect(run('curl -s --cacert c.crt --resolve shop.test:443:172.18.254.1 https://shop.test')).toContain('Hello');
    cluster.ask({ to: 'Gateway/default/web:443', host: 'shop.test', perSecond: 100 });
    cluster.advance(10_000);
    const canary = cluster.users()[0]?.endpoints.find(({ pod }) => pod?.includes('/v2-'))?.sent;
    cluster.stopAsking();
    expect(canary).toBeGreaterThan(70);
    expect(canary).toBeLessThan(130);
  });

  it('redirects and rewrites', () => {
    const redirect = '{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}';
    const rewrite = '{type: URLRewrite, urlRewrite: {path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}}}';
    apply(route('old', `[{filters: [${redirect}]}, {matches: [{path: {value: /old}}], filters: [${rewrite}], ${V2}}]`));
    expect(curl('old', '/x')).toMatch(/301 [\s\S]*Location: https:\/\/old.test\/x/);
    expect(curl('old', '/old/x')).toContain('Version: 2.0.0');
    expect(run('kubectl logs deploy/v2 --tail 1')).toContain('/new/x');
  });

  it('keeps out routes of other namespaces, and needs a grant for their Services', () => {
    run('kubectl create namespace far; kubectl -n far create service clusterip app --tcp 80');
    apply(route('guest', `[{${V1}}]`, 'far'));
    expect(reasons('guest -n far')).toContain('NotAllowedByListeners');
    apply(route('across', '[{backendRefs: [{name: app, namespace: far, port: 80}]}]'));
    expect(reasons('across')).toBe('Accepted RefNotPermitted');
    expect(curl('across')).toContain('500');
    apply(`
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: app, namespace: far}
spec:
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]
  to: [{group: "", kind: Service}]`);
    expect(reasons('across')).toBe('Accepted ResolvedRefs');
    expect(curl('across')).toContain('503');
  });

  it('goes on routing in a restored snapshot, and without its controller', () => {
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    expect(copy.run("curl -s -H 'Host: shop.test' 172.18.254.1").text).toContain('Hello');
    run('kubectl -n gateway-system scale deployment gateway-controller --replicas 0; sleep 40');
    apply(route('late', `[{${V1}}]`));
    expect(curl('shop')).toContain('200 OK');
    expect(curl('late')).toContain('404');
    expect(reasons('late')).toBe('');
  });
});

describe('Ingress behind MetalLB', () => {
  const { cluster, run } = withShop('metallb', 'ingress-nginx');
  const ADDRESS = '172.18.0.101';
  const address = (): string =>
    run("kubectl -n ingress-nginx get svc ingress-nginx-controller -o jsonpath='{.status.loadBalancer.ingress[0].ip}'");
  const metalLb = (kind: string, spec: string): void => {
    cluster.apply(`{apiVersion: metallb.io/v1beta1, kind: ${kind}, metadata: {name: a}, spec: ${spec}}`, {
      namespace: 'metallb-system',
    });
    cluster.advance(10_000);
  };

  it('gives out an address from the pool, which answers once it is advertised', () => {
    run(`kubectl -n ingress-nginx patch svc ingress-nginx-controller -p '{"spec":{"type":"LoadBalancer"}}'`);
    expect(address()).toBe('');
    metalLb('IPAddressPool', `{addresses: [${ADDRESS}-172.18.0.150]}`);
    expect(address()).toBe(ADDRESS);
    expect(run(`curl -sS -m 2 ${ADDRESS}`)).toContain('(28)');
    metalLb('L2Advertisement', '{}');
    expect(run(`curl -s ${ADDRESS}`)).toContain('404 Not Found');
  });

  it('says why no node announces an address whose only local pod is on the control plane', () => {
    const setPolicy = (policy: string): void => {
      run(
        `kubectl -n ingress-nginx patch svc ingress-nginx-controller -p '{"spec":{"externalTrafficPolicy":"${policy}"}}'`,
      );
      cluster.advance(3_000);
    };
    setPolicy('Local');
    expect(run(`curl -sS -m 2 ${ADDRESS}`)).toContain('(28)');
    expect(run('kubectl -n metallb-system logs ds/speaker')).toContain(`no node announces ${ADDRESS}`);
    setPolicy('Cluster');
  });

  it('takes defaults from its ConfigMap, and names each key without effect', () => {
    const copy = cluster.fork();
    const type = (line: string): string => {
      const { output } = typeLine(copy, line);
      copy.advance(20_000);
      return output;
    };
    const curl = `curl -s -H 'Host: a.test' ${ADDRESS}`;
    const logs = 'kubectl -n ingress-nginx logs deploy/ingress-nginx-controller';
    type("kubectl create ingress a --class nginx --rule 'a.test/*=v1:80'");
    type(
      `kubectl -n ingress-nginx patch cm ingress-nginx-controller -p '{"data":{"force-ssl-redirect":"true","hsts":"false"}}'`,
    );
    expect(type(curl)).toContain('308');
    expect(type(logs)).toMatch(/assuming --configmap.*the key hsts of the ConfigMap is not modelled/s);
    type(
      `kubectl -n ingress-nginx patch deploy ingress-nginx-controller --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--configmap=default/nginx"}]'`,
    );
    type('kubectl create cm nginx --from-literal=whitelist-source-range=192.0.2.0/24 --from-literal=use-gzip=true');
    expect(type(curl)).toContain('403');
    expect(type(logs)).toContain('the key use-gzip of the ConfigMap is not modelled');
    type('kubectl annotate ingress a nginx.ingress.kubernetes.io/whitelist-source-range=172.18.0.0/16');
    expect(type(curl)).toContain('Version: 1.0.0');
    type('kubectl get clusterrole -o yaml ingress-nginx | sed s/configmaps/pods/ | kubectl replace -f -');
    type('kubectl -n ingress-nginx delete pod --all');
    expect(type(logs)).toContain('may not watch ConfigMaps');
    expect(type(curl)).toContain('Version: 1.0.0');
  });

  it('accepts the targetPort of a Service in place of its port', () => {
    run("kubectl create ingress ports --class nginx --rule 'target.test/*=v1:8080' --rule 'wrong.test/*=v1:81'");
    cluster.advance(10_000);
    expect(run(`curl -s -H 'Host: target.test' ${ADDRESS}`)).toContain('Version: 1.0.0');
    expect(run(`curl -s -H 'Host: wrong.test' ${ADDRESS}`)).toContain('503');
    run('kubectl delete ingress ports');
  });

  it('limits the rate and the addresses of clients, and names each annotation without effect', () => {
    const annotate = (...pairs: string[]): void => {
      run(
        `kubectl annotate --overwrite ingress limited ${pairs.map((pair) => `nginx.ingress.kubernetes.io/${pair}`).join(' ')}`,
      );
      cluster.advance(2_000);
    };
    const statuses = (): string =>
      run(`for i in 1 2 3 4; do curl -s -o /dev/null -w '%{http_code} ' -H 'Host: limited.test' ${ADDRESS}; done`);
    run("kubectl create ingress limited --class nginx --rule 'limited.test/*=v1:80'");
    annotate('limit-rpm=1', 'limit-burst-multiplier=2', 'limit-connections=1', 'limit-rps=many', 'canary-weight=5');
    expect(statuses()).toBe('200 200 200 503');
    cluster.advance(60_000);
    expect(statuses()).toBe('200 503 503 503');
    annotate('limit-whitelist=0.0.0.0/0');
    expect(statuses()).toBe('200 200 200 200');
    annotate('whitelist-source-range=192.0.2.0/24');
    expect(statuses()).toBe('403 403 403 403');
    const log = run('kubectl -n ingress-nginx logs deploy/ingress-nginx-controller');
    expect(log).toMatch(/limiting requests, excess: [\d.]+ by zone "default_limited_/);
    expect(log).toContain('limit-connections is not modelled');
    expect(log).toContain('limit-rps has no effect with the value "many"');
    expect(log).toContain('canary-weight has no effect on an Ingress that is not a canary');
    run('kubectl delete ingress limited');
  });

  it('redirects to TLS, serves the certificate, rewrites and logs', () => {
    const rules = "--rule 'shop.test/store(/|$)(.*)*=v1:80,tls=shop' --rule 'other.test/*=nope:80,tls=none'";
    run(
      `kubectl create ingress a --class nginx ${rules} --annotation 'nginx.ingress.kubernetes.io/rewrite-target=/$2'`,
    );
    cluster.advance(10_000);
    const secure = (host: string, path: string): string =>
      run(`curl -skv --resolve ${host}:443:${ADDRESS} https://${host}${path}`);
    expect(run(`curl -si -H 'Host: shop.test' ${ADDRESS}/store`)).toContain('308 Permanent Redirect');
    expect(secure('shop.test', '/store/cart')).toMatch(/CN=shop.test[\s\S]*Version: 1.0.0/);
    expect(run('kubectl logs deploy/v1 --tail 1')).toMatch(/ \/cart$/);
    expect(secure('other.test', '/')).toMatch(/Fake Certificate[\s\S]*503/);
    const log = run('kubectl -n ingress-nginx logs deploy/ingress-nginx-controller');
    for (const part of ['Backend successfully reloaded', '"default/nope"', '"default/none"', '"GET /store/cart'])
      expect(log).toContain(part);
  });
});
