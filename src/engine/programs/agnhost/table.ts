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
import { serveHostname } from './serve-hostname.ts';
import { stress } from './stress.ts';
import type { Subcommand } from './subcommand.ts';
import { webhook } from './webhook.ts';

/** In alphabetical order, as `agnhost help` lists them. */
export const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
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
  'serve-hostname': serveHostname,
  stress,
  'test-webserver': testWebserver,
  webhook,
};

/** The real program has these too. */
export const NOT_MODELLED: readonly string[] = [
  'audit-proxy',
  'connect',
  'crd-conversion-webhook',
  'dns-server-list',
  'dns-suffix',
  'fake-registry-server',
  'mtlsclient',
  'mtlsserver',
  'net',
  'no-snat-test',
  'no-snat-test-proxy',
  'podcertificatesigner',
  'port-forward-tester',
  'porter',
  'resource-consumer-controller',
  'test-service-account-issuer-discovery',
  'tcp-reset',
].filter((name) => !Object.hasOwn(SUBCOMMANDS, name));
