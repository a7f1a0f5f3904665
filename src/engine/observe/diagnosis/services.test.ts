// @module-tag slow

import { expect, it } from 'vitest';
import { ingressNginx } from '../../../model/install-files/add-ons.ts';
import { gatewayApi } from '../../../model/install-files/gateway-api.ts';
import { createCluster, restore, type Snapshot } from '../../index.ts';

const object = (type: string, name: string, spec: string): string => {
  const [kind, apiVersion = 'v1'] = type.split(' ');
  return `{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: ${name} }, spec: { ${spec} } }\n---\n`;
};
const pods = (name: string, container: string, more = ''): string =>
  `selector: { matchLabels: { app: ${name} } }, template: { metadata: { labels: { app: ${name}, part: shop } }, spec: { containers: [{ name: main, ${container} }], ${more} } }`;
const app = (name: string, container = 'image: nginx', more = ''): string =>
  object('Deployment apps/v1', name, pods(name, container, more));
const service = (name: string, ports = 'port: 80', more = ''): string =>
  object('Service', name, `selector: { app: ${name} }, ports: [{ ${ports} }], ${more}`);
const caller = (env: Record<string, string>, more = ''): string =>
  app(
    'front',
    `image: nginx, env: ${JSON.stringify(Object.entries(env).map(([name, value]) => ({ name, value })))}`,
    more,
  );
const ingress = (port: string, more = 'ingressClassName: nginx'): string =>
  object(
    'Ingress networking.k8s.io/v1',
    'in',
    `defaultBackend: { service: { name: api, port: { ${port} } } }, ${more}`,
  );
const policy = (rules: string): string =>
  object(
    'NetworkPolicy networking.k8s.io/v1',
    'only',
    `podSelector: { matchLabels: { app: api } }, ingress: [${rules}]`,
  );
const route = (backend: string, parent = 'gate'): string =>
  object(
    `Gateway ${GATEWAY_API}`,
    'gate',
    'gatewayClassName: orrery, listeners: [{ name: http, protocol: HTTP, port: 80 }]',
  ) +
  object(
    `HTTPRoute ${GATEWAY_API}`,
    'way',
    `parentRefs: [{ name: ${parent} }], rules: [{ backendRefs: [{ ${backend} }] }]`,
  );
const egress = (rules: string): string =>
  object('NetworkPolicy networking.k8s.io/v1', 'out', `podSelector: {}, policyTypes: [Egress], egress: [${rules}]`);
const members = (serviceName: string): string =>
  object('StatefulSet apps/v1', 'db', `serviceName: ${serviceName}, ${pods('db', 'image: redis')}`) +
  service('db', 'port: 6379', 'clusterIP: None');

const GATEWAY_API = 'gateway.networking.k8s.io/v1';
const textOf = (objects: object[]): string => objects.map((one) => JSON.stringify(one)).join('\n---\n');
const API = app('api') + service('api');
const ON_8080 = 'image: python, command: [python3, -m, http.server, "8080"]';
const OWN_IMAGE = 'image: ghcr.io/acme/api:1.0';
const NGINX = textOf(ingressNginx('kind', {}));
const GATEWAY = textOf(gatewayApi());

type Case = readonly [title: string, manifest: string, said: RegExp | undefined, addOn?: string];

const BROKEN: readonly Case[] = [
  [
    'a policy that allows HTTPS and forgets DNS',
    app('api') + egress('{ ports: [{ port: 443 }] }'),
    /api cannot reach .*kube-dns.*DNS/,
  ],
  ['the second of two members', caller({ A_HOST: 'db-0.db', B_HOST: 'db-1.db' }) + members('db'), /db-1/],
  ['a wrong targetPort', app('api') + service('api', 'port: 80, targetPort: 8080'), /port 8080.*listen on port 80\b/],
  ['a forgotten targetPort', app('api', ON_8080) + service('api'), /port 80\b.*listen on port 8080/],
  [
    'a port that an unknown image does not declare',
    app('api', `${OWN_IMAGE}, ports: [{ containerPort: 3000 }]`) + service('api'),
    /assumed.*3000/,
  ],
  [
    'a server on localhost',
    app('api', ON_8080.replace('"]', '", --bind, 127.0.0.1]')) + service('api', 'port: 8080'),
    /127\.0\.0\.1/,
  ],
  [
    'a selector that also takes workers',
    app('api') +
      app('worker', 'image: busybox, command: [sleep, "9999"]') +
      service('api').replace('app: api', 'part: shop'),
    /worker-\S+ listens on no port/,
  ],
  ['UDP in place of TCP', app('api') + service('api', 'port: 80, protocol: UDP'), /port 80\/UDP/],
  [
    'a called port among open ones',
    caller({ API_URL: 'http://api:81' }) + app('api') + service('api', 'name: a, port: 80 }, { name: b, port: 81'),
    /front cannot reach api.*port 81/,
  ],
  [
    'the Service port of a headless Service',
    caller({ API_ADDR: 'api:80' }) +
      app('api', ON_8080) +
      service('api', 'port: 80, targetPort: 8080', 'clusterIP: None'),
    /front cannot reach api.*port 80\b/,
  ],
  [
    'a URL without its port',
    caller({ API_URL: 'http://api/v1' }) + app('api', ON_8080) + service('api', 'port: 8080'),
    /port 80 .*only 8080/,
  ],
  ['HTTPS to a Service without it', caller({ API_URL: 'https://api' }) + API, /port 443 .*only 80/],
  ['HTTPS to a plain port', caller({ API_URL: 'https://api:80' }) + API, /without TLS/],
  ['a port in a variable of its own', caller({ API_HOST: 'api', API_PORT: '8080' }) + API, /port 8080 .*only 80/],
  ['a caller with the name server of its node', caller({ API_HOST: 'api' }, 'dnsPolicy: Default') + API, /dnsPolicy/],
  ['a caller on the host network', caller({ API_HOST: 'api' }, 'hostNetwork: true') + API, /dnsPolicy/],
  ['a member beyond the replicas', caller({ DB_HOST: 'db-1.db' }) + members('db'), /db-1/],
  ['a StatefulSet with another serviceName', caller({ DB_HOST: 'db-0.db' }) + members('other'), /db-0/],
  [
    'an ExternalName of a missing Service',
    caller({ DB_HOST: 'db' }) + object('Service', 'db', 'type: ExternalName, externalName: db.data.svc.cluster.local'),
    /does not exist/,
  ],
  [
    'a local traffic policy without a local pod',
    caller({ API_HOST: 'api' }, 'nodeName: kind-worker') +
      app('api', 'image: nginx', 'nodeName: kind-worker2') +
      service('api', 'port: 80', 'internalTrafficPolicy: Local'),
    /internalTrafficPolicy/,
  ],
  [
    'a policy with the port of the Service',
    caller({ API_HOST: 'api' }) +
      app('api', ON_8080) +
      service('api', 'port: 80, targetPort: 8080') +
      policy('{ ports: [{ port: 80 }] }'),
    /only blocks/,
  ],
  [
    'a LoadBalancer behind a policy that admits nobody',
    app('api') + service('api', 'port: 80', 'type: LoadBalancer') + policy(''),
    /only blocks/,
  ],
  ['an Ingress to a wrong port', API + ingress('number: 8080'), /port 8080 .*only 80/, NGINX],
  ['an Ingress to a wrong port name', API + ingress('name: http'), /port http .*only 80/, NGINX],
  [
    'an Ingress of a class that is not there',
    API + ingress('number: 80', 'ingressClassName: traefik'),
    /traefik/,
    NGINX,
  ],
  [
    'an Ingress without its certificate',
    API + ingress('number: 80', 'ingressClassName: nginx, tls: [{ secretName: cert }]'),
    /cert/,
    NGINX,
  ],
  [
    'a policy that forgets the Ingress controller',
    API + ingress('number: 80') + policy('{ from: [{ podSelector: {} }] }'),
    /only blocks/,
    NGINX,
  ],
  ['an HTTPRoute to a missing Service', API + route('name: apy, port: 80'), /does not exist/, GATEWAY],
  ['an HTTPRoute to a wrong port', API + route('name: api, port: 8080'), /port 8080 .*only 80/, GATEWAY],
  ['an HTTPRoute to a missing Gateway', API + route('name: api, port: 80', 'gat'), /gat\b/, GATEWAY],
  [
    'a container that is ready between its crashes',
    app('api', 'image: busybox, command: [sh, -c, "sleep 45; exit 1"]'),
    /keeps exiting/,
  ],
];

const HEALTHY: readonly Case[] = [
  ['a pod that may call nothing, and names nothing', app('api') + egress(''), undefined],
  [
    'a policy that allows HTTPS and DNS',
    app('api') + egress('{ ports: [{ port: 443 }, { port: 53, protocol: UDP }] }'),
    undefined,
  ],
  [
    'a call in a comment',
    app(
      'front',
      'image: nginx, volumeMounts: [{ name: v, mountPath: /conf }]',
      'volumes: [{ name: v, configMap: { name: c } }]',
    ) +
      API +
      policy('') +
      '{ apiVersion: v1, kind: ConfigMap, metadata: { name: c }, data: { a.conf: "  # proxy_pass http://api:80;" } }',
    undefined,
  ],
  ['a URL that means port 80', caller({ API_URL: 'http://api/v1', API_PORT: '8080' }) + API, undefined],
  ['an unknown image without ports', app('api', OWN_IMAGE) + service('api', 'port: 80, targetPort: 3000'), undefined],
  [
    'a spare port that nobody calls',
    app('api') + service('api', 'name: a, port: 80 }, { name: b, port: 443'),
    undefined,
  ],
  [
    'a sidecar that has the port',
    app('api', `image: nginx }, { name: side, ${ON_8080}`) + service('api', 'port: 8080'),
    undefined,
  ],
  [
    'a headless Service that only gives names',
    app('api', 'image: busybox, command: [sleep, "9999"]') + service('api', 'port: 1', 'clusterIP: None'),
    undefined,
  ],
  ['a member of a StatefulSet', caller({ DB_HOST: 'db-0.db', DB_PORT: '6379' }) + members('db'), undefined],
  [
    'the host network with cluster DNS',
    caller({ API_HOST: 'api' }, 'hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet') + API,
    undefined,
  ],
  [
    'an Ingress behind a policy for it',
    API + ingress('number: 80') + policy('{ from: [{ namespaceSelector: {} }] }'),
    undefined,
    NGINX,
  ],
  [
    'an Ingress that names a targetPort',
    app('api', ON_8080) + service('api', 'port: 80, targetPort: 8080') + ingress('number: 8080'),
    undefined,
    NGINX,
  ],
  ['an HTTPRoute', API + route('name: api, port: 80'), undefined, GATEWAY],
];

let booted: Snapshot | undefined;

it.each([...BROKEN, ...HEALTHY].map((one) => [one[0], one] as const))(
  'the verdict on %s',
  (_, [, manifest, said, addOn]) => {
    booted ??= createCluster({ seed: 1 }).snapshot();
    const cluster = restore(booted);
    for (const text of [...(addOn ? [addOn] : []), manifest]) {
      expect(cluster.apply(text).map(({ verb }) => verb)).not.toContain('failed');
      cluster.advance(60_000);
    }
    if (manifest.includes('exit 1')) cluster.advance(150_000);
    const lines = cluster
      .diagnose({ forecast: false })
      .map(({ symptoms, sentence }) => `${symptoms[0]?.sentence}: ${sentence}`);
    if (said) expect(lines.join('\n')).toMatch(said);
    else expect(lines).toEqual([]);
  },
);
