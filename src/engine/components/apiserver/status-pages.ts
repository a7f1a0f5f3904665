/** `/statusz` and `/flagz`. Source: staging/src/k8s.io/apiserver/pkg/server/{statusz,flagz} */

import type { Pod } from '../../../model/api/generated/types.ts';
import { gitVersionOf, minorOf } from '../../../model/versions/releases.ts';
import type { ApiRequest } from '../../api/client/messages.ts';
import { kinds } from '../../api/kinds/index.ts';
import { notAcceptable } from '../../api/status.ts';
import { toRFC3339 } from '../../api/time.ts';
import type { Env } from '../../kernel/types.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { formatDate } from '../../os/shell/date.ts';
import type { ApiServerState } from './state.ts';

interface Page {
  readonly kind: string;
  readonly fields: object;
  readonly lines: readonly string[];
}

const WARNING =
  'Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and is for debugging purposes only.';
const PATHS = ['/flagz', '/healthz', '/livez', '/readyz', '/statusz', '/version'];

/** Answers with text, unless the client asks for the page's kind. */
export function statusPage(
  state: ApiServerState,
  env: Env,
  { path, accept }: ApiRequest,
): { code: number; body: unknown } {
  const { kind, fields, lines } = path === '/flagz' ? flagz(state, env) : statusz(state, env);
  if (accept?.includes(`as=${kind}`))
    return {
      code: 200,
      body: { kind, apiVersion: 'config.k8s.io/v1beta1', metadata: { name: 'apiserver' }, ...fields },
    };
  if (accept && !/\*\/\*|text\//.test(accept))
    return { code: 406, body: notAcceptable(['application/json', 'application/yaml', 'text/plain']) };
  return { code: 200, body: ['', `apiserver ${kind.toLowerCase()}`, WARNING, ...lines, ''].join('\n') };
}

function statusz({ startedAt = 0 }: ApiServerState, { wallNow, version }: Env): Page {
  const seconds = Math.floor((wallNow - startedAt) / 1000);
  const sixtieths = (count: number): string => String(Math.floor(count) % 60).padStart(2, '0');
  const fields = {
    startTime: toRFC3339(startedAt),
    uptimeSeconds: seconds,
    binaryVersion: gitVersionOf(version).slice(1),
    emulationVersion: `1.${minorOf(version)}`,
    paths: PATHS,
  };
  const lines = [
    '',
    `Started: ${formatDate(startedAt)}`,
    `Up: ${Math.floor(seconds / 3600)} hr ${sixtieths(seconds / 60)} min ${sixtieths(seconds)} sec`,
    `Binary version: ${fields.binaryVersion}`,
    `Emulation version: ${fields.emulationVersion}`,
    `Paths: ${PATHS.join(' ')}`,
  ];
  return { kind: 'Statusz', fields, lines };
}

function flagz({ objects }: ApiServerState, { host }: Env): Page {
  const pod = objects.get(`${kinds.pods.storage}kube-system/kube-apiserver-${host}`) as Pod | undefined;
  const { command = [], args = [] } = pod?.spec.containers[0] ?? {};
  const given = [...command, ...args].join('\n').matchAll(/^--([^=\n]+)(?:(?:=|\n(?!-))(.*))?/gm);
  const flags = Object.fromEntries([...given].map(([, name, value = 'true']) => [name, value]));
  const lines = Object.keys(flags)
    .sort()
    .map((name) => `${name}=${flags[name]}`);
  const remark = `${OWN_PREFIX}these are the flags of the server's static pod; a real server also lists the defaults`;
  return { kind: 'Flagz', fields: { flags }, lines: [...lines, remark] };
}
