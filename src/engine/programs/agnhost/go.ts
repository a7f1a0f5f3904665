import { toRFC3339, toRFC3339Micro } from '../../api/time.ts';
import type { HttpAnswer } from '../../components/runtime/software/web-servers.ts';
import type { Io } from '../../os/shell/world.ts';

// What Go's standard library and klog print.

/** A line of klog; `source` is a file and a line, such as `main.go:61`. */
export const klogLine = (at: number, source: string, text: string, level: 'I' | 'W' | 'E' | 'F' = 'I'): string =>
  `${level}${toRFC3339(at).slice(5, 10).replace('-', '')} ${toRFC3339Micro(at).slice(11, -1)}       1 ${source}] ${text}`;

/** agnhost passes the lines of the `log` package to klog. */
export const printedLine = (at: number, text: string): string => klogLine(at, 'log.go:245', text);

export const log = (io: Io, text: string): void => io.err(printedLine(io.world.wallNow, text));

/** `log.Fatal`: returns the exit code. */
export function fatal(io: Io, text: string): number {
  log(io, text);
  return 1;
}

/** `http.Error`. */
export const httpError = (status: number, text: string): HttpAnswer => ({ status, body: `${text}\n` });

export const NOT_FOUND = httpError(404, '404 page not found');

export const ok = (body = ''): HttpAnswer => ({ status: 200, body });

/** Undoes the escapes of a query; a malformed one stays as it is. */
export function queryUnescape(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
