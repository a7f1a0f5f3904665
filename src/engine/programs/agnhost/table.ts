import { entrypointTester } from './entrypoint-tester.ts';
import { testWebserver } from './file-server.ts';
import { grpcHealthChecking } from './grpc-health-checking.ts';
import { guestbook } from './guestbook.ts';
import { liveness } from './liveness.ts';
import { netexec } from './netexec.ts';
import { pause } from './pause.ts';
import { serveHostname } from './serve-hostname.ts';
import type { Subcommand } from './subcommand.ts';
import { webhook } from './webhook.ts';

/** In alphabetical order, as `agnhost help` lists them. */
export const SUBCOMMANDS: Readonly<Record<string, Subcommand>> = {
  'entrypoint-tester': entrypointTester,
  'grpc-health-checking': grpcHealthChecking,
  guestbook,
  liveness,
  netexec,
  pause,
  'serve-hostname': serveHostname,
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
  'etc-hosts',
  'fake-gitserver',
  'fake-registry-server',
  'inclusterclient',
  'logs-generator',
  'mounttest',
  'mtlsclient',
  'mtlsserver',
  'net',
  'nettest',
  'no-snat-test',
  'no-snat-test-proxy',
  'podcertificatesigner',
  'port-forward-tester',
  'porter',
  'resource-consumer-controller',
  'stress',
  'test-service-account-issuer-discovery',
  'tcp-reset',
].filter((name) => !Object.hasOwn(SUBCOMMANDS, name));
