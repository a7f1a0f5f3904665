/** The add-ons that an app expects. Orrery's own stand in for whichever the app's real cluster has. */

import { outlineOf } from '../../engine/cluster.ts';
import { GATEWAY_GROUP } from '../../model/api/gateway.ts';
import { listAt, valueAt } from '../../model/api/unvalidated.ts';
import { ingressNginx } from '../../model/install-files/add-ons.ts';
import { gatewayController } from '../../model/install-files/gateway-api.ts';
import { gatewayDefinitions } from '../../model/install-files/gateway-definitions.ts';
import metricsServer from '../../model/install-files/metrics-server.yaml?raw';
import { distinct } from '../../model/lists.ts';
import { type App, type Assumption, allOf, missing } from './needs.ts';

export function ingressController(app: App): Assumption {
  const present = allOf(app, 'IngressClass').map(({ metadata }) => metadata.name);
  const classes = app.objects
    .filter(({ kind }) => kind === 'Ingress')
    .map(
      (one) => valueAt(one, 'spec', 'ingressClassName') ?? one.metadata.annotations?.['kubernetes.io/ingress.class'],
    );
  const names = distinct(classes.map((name) => String(name ?? present[0] ?? 'nginx'))).filter(
    (name) => !present.includes(name),
  );
  const isInstalled = app.cluster.get('Deployment', 'ingress-nginx', 'ingress-nginx-controller') !== undefined;
  const onControlPlane = { 'node-role.kubernetes.io/control-plane': '' };
  const hasControlPlane = app.cluster
    .list('Node')
    .some(({ metadata }) => Object.keys(onControlPlane).every((key) => metadata.labels?.[key] === ''));
  const objects = [
    ...(isInstalled ? [] : ingressNginx('kind', hasControlPlane ? onControlPlane : {})),
    ...names
      .filter((name) => isInstalled || name !== 'nginx')
      .map((name) => ({
        apiVersion: 'networking.k8s.io/v1',
        kind: 'IngressClass',
        metadata: { name },
        spec: { controller: 'k8s.io/ingress-nginx' },
      })),
  ];
  return { kind: 'ingress', names, referenced: names.filter((name) => classes.includes(name)), objects };
}

export function gateways(given: App): Assumption {
  // Istio has a Gateway of its own.
  const app = { ...given, objects: given.objects.filter(({ apiVersion }) => apiVersion.startsWith(GATEWAY_GROUP)) };
  const apiVersion = `${GATEWAY_GROUP}/v1`;
  const isDefined =
    app.served.has(`${apiVersion}/Gateway`) ||
    given.objects.some(({ metadata }) => metadata.name === `gateways.${GATEWAY_GROUP}`);
  const classes = missing(app, 'GatewayClass').map(({ name }) => name);
  const parents = missing(app, 'Gateway');
  const sectionsOf = ({ by }: (typeof parents)[number]): unknown[] =>
    distinct(
      by.flatMap((route) => listAt(route, 'spec', 'parentRefs')).map(({ sectionName }) => sectionName ?? 'http'),
    );
  const hasController = app.cluster.get('Deployment', 'gateway-system', 'gateway-controller') !== undefined;
  const objects = [
    ...(isDefined ? [] : gatewayDefinitions()),
    ...(hasController || classes.length + parents.length === 0 ? [] : gatewayController()),
    ...classes.map((name) => ({
      apiVersion,
      kind: 'GatewayClass',
      metadata: { name },
      spec: { controllerName: 'orrery.local/gateway-controller' },
    })),
    ...parents.map((parent) => ({
      apiVersion,
      kind: 'Gateway',
      metadata: { name: parent.name, namespace: parent.namespace },
      spec: {
        gatewayClassName: 'orrery',
        listeners: sectionsOf(parent).map((name, i) => ({
          name,
          protocol: 'HTTP',
          port: i === 0 ? 80 : 8079 + i,
          allowedRoutes: { namespaces: { from: 'All' } },
        })),
      },
    })),
  ];
  const isNeeded = app.objects.length > 0 && objects.length > 0;
  const referenced = [
    ...classes.map((name) => `GatewayClass/${name}`),
    ...parents.map(({ name }) => `Gateway/${name}`),
  ];
  return { kind: 'gateway', names: isNeeded ? distinct(app.objects.map(({ kind }) => kind)) : [], referenced, objects };
}

export function metrics(app: App): Assumption {
  const isServed = allOf(app, 'APIService').some(({ metadata }) => metadata.name === 'v1beta1.metrics.k8s.io');
  const scalers = isServed ? [] : app.objects.filter(({ kind }) => kind === 'HorizontalPodAutoscaler');
  const objects = scalers.length > 0 ? outlineOf(metricsServer).objects : [];
  return { kind: 'metrics', names: scalers.map(({ metadata }) => metadata.name), objects };
}
