const ABSOLUTE = /^(\/[^/.][^/]*)+$/;

/** A path from the root, without `.` and `..`. */
export function absolute(cwd: string, path: string): `/${string}` {
  if (ABSOLUTE.test(path)) return path as `/${string}`;
  const parts: string[] = [];
  for (const part of (path.startsWith('/') ? path : `${cwd}/${path}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
