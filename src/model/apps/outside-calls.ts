/** The hosts outside the cluster that a workload's settings name. They are drawn, and never called. */

import type { Ingress, Service } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { containersOf, type Template } from '../api/pod-template.ts';
import { routesIn, rulesOf } from '../network/route-rules.ts';
import { workloadsBehind } from '../network/service-workloads.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf } from '../objects/references.ts';
import { remembered } from '../objects/remembered.ts';
import { type CallSource, HIDDEN_CALLS, hostIn, hostsNamedBy, listedIn, serviceNamed } from './calls.ts';
import { isTurnedOff } from './idle-addresses.ts';
import { dataServerAt, softwareOfImage } from './known-images.ts';

export interface OutsideHost {
  /** For a host in a Secret, this is the name of the variable or the file instead, so that pictures can be published. */
  readonly host: string;
  readonly port?: number;
  readonly source: CallSource;
}

/** Without a list of endings, `settings.yaml` and `org.postgresql.Driver` would be hosts. */
const DOMAIN =
  /^(?:[a-z\d][a-z\d-]*\.)+(?:com|net|org|edu|gov|info|biz|dev|app|cloud|tech|site|xyz|aws|goog|internal|corp|lan|local|example|(?!sh|py|js|ts|rb|go|md|so|db|gz|id|pb)[a-z]{2})$/;
const ADDRESS = /^(?!0\.|127\.|255\.)(?:\d{1,3}\.){3}\d{1,3}$/;
const INSIDE = /(?:\.svc|(?:^|\.)cluster\.local|\.localhost)$/;

/** What charts have in the place of the app's own domain. */
const PLACEHOLDER = /^(?:example\.(?:com|org)|(?:my|your)-?domain\.\w+|[^.]+\.local)$/;

const isBucket = (host: string): boolean => host.includes('://');

/** A database, a queue or a bucket is a part of the architecture, wherever it runs. */
export const keepsData = ({ host, port }: OutsideHost): boolean =>
  isBucket(host) || dataServerAt({ port }) !== undefined;

/** A web address may be the app's own, or a link for its users, until an annotation says that it is called. */
export const mayBeLink = (host: OutsideHost): boolean => !keepsData(host) && host.source.in !== 'annotation';

const MOST_CALLS = 16;
const MOST_CALLERS = 2;

/** Any other host is only named where its arrows would cross the whole app. `calls` counts those inside the cluster. */
export const hasArrows = (host: OutsideHost, callers: number, calls: number): boolean =>
  keepsData(host) || (calls <= MOST_CALLS && callers <= MOST_CALLERS);

export const outsideHostsOf = remembered((store, workload): OutsideHost[] => {
  const hidden = listedIn(workload, HIDDEN_CALLS).map(hostIn);
  const found = new Map<string, OutsideHost>();
  const named = [...hostsNamedBy(store, workload)];

  const serviceAt = (host: string): ReturnType<typeof serviceNamed> =>
    serviceNamed(store, host, workload.metadata.namespace ?? 'default');
  const hasOwnBuckets = named.some(({ host }) => {
    const place = serviceAt(host);
    const service = place && (store.get('Service', ...place) as Service | undefined);
    return service && workloadsBehind(store, service).some(servesBuckets);
  });
  for (const { host, port, scheme, source } of named) {
    if (INSIDE.test(host) || serviceAt(host) || (hasOwnBuckets && /^s3a?:/.test(host))) continue;
    const [setting = ''] = source.text.split(/[=:]/);
    const isHost = DOMAIN.test(host) || ADDRESS.test(host) || isBucket(host);
    // A file is full of links to documentation, and some hold no settings at all.
    const isWeb = !isBucket(host) && port === undefined && (scheme === undefined || scheme.startsWith('http'));
    const isLink = source.in === 'file' && (isWeb || /\.(sql|md|html)$/.test(setting));
    const isCalled = (): boolean =>
      (!PLACEHOLDER.test(host) || keepsData({ host, port, source })) &&
      !isTurnedOff(store, workload, { host, source }) &&
      (source.in !== 'command' || !isOnlyText(workload, host));
    if (source.in !== 'annotation' && (!isHost || isLink || !isCalled())) continue;
    const one = source.secret
      ? { host: setting, port: dataServerAt({ port }) ? port : undefined, source: { ...source, text: setting } }
      : { host, port, source };
    if (hidden.includes(hostIn(host)) || hidden.includes(one.host) || found.has(one.host)) continue;
    if (source.in === 'annotation' || !isOfApp(store, { host, port, source })) found.set(one.host, one);
  }
  return [...found.values()];
});

const servesBuckets = (workload: KubernetesObject): boolean =>
  softwareOfImage(podTemplateOf(workload)?.spec?.containers[0]?.image)?.servesBuckets === true;

/** A comment, a message for people, or what `sed` deletes. */
const TEXT_LINE = /^\s*(?:#|(?:echo|printf) [^>|;&(`]*$|sed .*\Wd["'])/;

function isOnlyText(workload: KubernetesObject, host: string): boolean {
  const lines = containersOf(podTemplateOf(workload) as Template)
    .flatMap(({ command = [], args = [] }) => [...command, ...args].join('\n').split('\n'))
    .filter((line) => line.includes(host));
  return lines.length > 0 && lines.every((line) => TEXT_LINE.test(line));
}

/** One of the app's routes serves the host. */
function isOfApp(store: ObjectStore, named: OutsideHost): boolean {
  const { host, port = 80 } = named;
  const routed = ownHostsIn(store);
  if (routed.includes(host)) return true;
  const isWeb = [80, 443, 8080, 8443].includes(port) && !keepsData(named);
  return isWeb && routed.includes(host.replace(/^[^.]+/, '*'));
}

/** The hosts that the routes serve or have certificates for, each also with `www.` in front. */
const ownHostsIn = (store: ObjectStore): string[] =>
  [
    ...routesIn(store).flatMap((route) => rulesOf(route).flatMap(({ host }) => host ?? [])),
    ...(store.list('Ingress') as readonly Ingress[])
      .flatMap(({ spec }) => spec?.tls ?? [])
      .flatMap(({ hosts = [] }) => hosts.filter((host) => !host.startsWith('*'))),
  ].flatMap((host) => [host, `www.${host}`]);
