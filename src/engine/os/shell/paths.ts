const ABSOLUTE = /^(\/[^/.][^/]*)+$/;

/** A path from the root, without `.` and `..`. */
export function absolute(cwd: string, path: string): `/${string}` {
  const joined = path.startsWith('/') ? path : `${cwd}/${path}`;
  // Web servers come here for every request, nearly always with a path that has nothing to resolve.
  const trimmed = joined.endsWith('/') ? joined.slice(0, -1) : joined;
  if (ABSOLUTE.test(trimmed)) return trimmed as `/${string}`;
  const parts: string[] = [];
  for (const part of joined.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}
