import { connect } from './connect.ts';
import { crdConversionWebhook } from './crd-conversion-webhook.ts';
import { dnsServerList, dnsSuffix } from './dns.ts';
import { entrypointTester } from './entrypoint-tester.ts';
import { etcHosts } from './etc-hosts.ts';
import { fakeGitServer } from './fake-gitserver.ts';
import { testWebserver } from './file-server.ts';
import { grpcHealthChecking } from './grpc-health-checking.ts';
import { guestbook } from './guestbook.ts';
import { inClusterClient } from './inclusterclient.ts';
import { liveness } from './liveness.ts';
import { logsGenerator } from './logs-generator.ts';
import { mounttest } from './mounttest.ts';
import { netexec } from './netexec.ts';
import { nettest } from './nettest.ts';
import { pause } from './pause.ts';
import { porter } from './porter.ts';
import { serveHostname } from './serve-hostname.ts';
import { stress } from './stress.ts';
import type { Subcommand } from './subcommand.ts';
import { tcpReset } from './tcp-reset.ts';
import { webhook } from './webhook.ts';

/** In alphabetical order, as `agnhost help` lists them. */
export const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  connect,
  'crd-conversion-webhook': crdConversionWebhook,
  'dns-server-list': dnsServerList,
  'dns-suffix': dnsSuffix,
  'entrypoint-tester': entrypointTester,
  'etc-hosts': etcHosts,
  'fake-gitserver': fakeGitServer,
  'grpc-health-checking': grpcHealthChecking,
  guestbook,
  inclusterclient: inClusterClient,
  liveness,
  'logs-generator': logsGenerator,
  mounttest,
  netexec,
  nettest,
  pause,
  porter,
  'serve-hostname': serveHostname,
  stress,
  'tcp-reset': tcpReset,
  'test-webserver': testWebserver,
  webhook,
};

/** The real program has these too. */
export const NOT_MODELLED: readonly string[] = [
  'audit-proxy',
  'fake-registry-server',
  'mtlsclient',
  'mtlsserver',
  'net',
  'no-snat-test',
  'no-snat-test-proxy',
  'podcertificatesigner',
  'port-forward-tester',
  'resource-consumer-controller',
  'test-service-account-issuer-discovery',
].filter((name) => !Object.hasOwn(SUBCOMMANDS, name));
