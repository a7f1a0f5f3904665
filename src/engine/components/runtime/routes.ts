import type { Route } from '../../os/cri/image-description.ts';

// The HTTP answers that several images of the catalogue share. Source: what each prints in its own documentation.

export const HEALTH: readonly Route[] = [{ body: 'ok' }];
export const HOSTNAME: readonly Route[] = [{ body: '{hostname}' }];

/** It answers well for ten seconds and then fails: the documented example of a liveness probe. */
export const LIVENESS: readonly Route[] = [
  { path: '/healthz', afterMs: 10_000, status: 500, body: 'error: {uptime}' },
  { path: '/healthz', body: 'ok' },
  { path: '/started', body: '{uptime}' },
];

export const HELLO_APP: readonly Route[] = [
  { body: 'Hello, world!\nVersion: {major}.0.0\nHostname: {hostname}\n', log: '{time} Serving request: {path}' },
];

export const BOOTCAMP: readonly Route[] = [
  {
    body: 'Hello Kubernetes bootcamp! | Running on: {hostname} | v={major}\n',
    log: 'Running On: {hostname} | Total Requests: {requests} | App Uptime: {uptime} seconds | Log Time: {iso}',
  },
];

const json = (value: object): string => JSON.stringify(value, null, 2);

export const PODINFO: readonly Route[] = [
  ...['/', '/api/info'].map((path) => ({
    path,
    body: json({
      hostname: '{hostname}',
      version: '{version}',
      color: '{env.PODINFO_UI_COLOR|#34577c}',
      message: '{env.PODINFO_UI_MESSAGE|greetings from podinfo v{version}}',
      goos: 'linux',
      goarch: 'amd64',
    }),
  })),
  ...['/healthz', '/readyz'].map((path) => ({ path, body: json({ status: 'OK' }) })),
  ...[200, 400, 404, 500, 503].map((status) => ({ path: `/status/${status}`, status, body: json({ status }) })),
  { path: '/version', body: json({ version: '{version}' }) },
  { path: '/env', body: '{envJson}' },
];

export const ECHO_BASIC: readonly Route[] = [
  {
    body: '{\n "path": "{path}",\n "host": "{hostHeader}",\n "method": "{method}",\n "proto": "HTTP/1.1",\n "headers": {headersJson},\n "namespace": "{env.NAMESPACE}",\n "ingress": "",\n "service": "",\n "pod": "{env.POD_NAME}"\n}',
    log: 'Echoing back request made to {path} to client ({client})',
  },
];

export const NGINX_HELLO: readonly Route[] = [
  { body: 'Server address: {ip}:8080\nServer name: {hostname}\nDate: {iso}\nURI: {path}\n' },
];

/** echoserver up to 1.4. */
export const OLD_ECHO: readonly Route[] = [
  {
    body: `CLIENT VALUES:
client_address={clientIP}
command={method}
real path={path}
query={query|nil}
request_version=1.1
request_uri=http://{host}:8080{path}

SERVER VALUES:
server_version=nginx: 1.10.0 - lua: 10001

HEADERS RECEIVED:
{headers}
BODY:
{body|-no body in request-}`,
  },
];

export const ECHO: readonly Route[] = [
  {
    body: `

Hostname: {hostname}

Pod Information:
\tpod name:\t{hostname}
\tpod namespace:\t{namespace}
\tpod IP:\t{ip}

Request Information:
\tclient_address={clientIP}
\tmethod={method}
\treal path={path}
\tquery={query}
\trequest_uri=http://{host}:8080{path}

Request Headers:
{headers}

Request Body:
\t{body|-no body in request-}

`,
  },
];
