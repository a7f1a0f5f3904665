const DEBIAN: Readonly<Record<string, string>> = { 10: 'buster', 11: 'bullseye', 12: 'bookworm', 13: 'trixie' };

/** `/etc/os-release`. A release that the model does not know has no version lines. */
export function osRelease(id: string, version = ''): string {
  const codeName = id === 'debian' ? DEBIAN[version] : undefined;
  const name = { debian: 'Debian GNU/Linux', alpine: 'Alpine Linux', ubuntu: 'Ubuntu' }[id] ?? id;
  const release = codeName ? `${version} (${codeName})` : version;
  const pretty = `${name} ${id === 'alpine' && version ? 'v' : ''}${release}`.trim();
  const versions =
    version && `VERSION_ID="${version}"\n${codeName ? `VERSION="${release}"\nVERSION_CODENAME=${codeName}\n` : ''}`;
  return `PRETTY_NAME="${pretty}"\nNAME="${name}"\n${versions}ID=${id}\n`;
}

/** `/etc/passwd` and `/etc/group` with the usual accounts and these; each has a group of the same name and number. */
export function accountFiles(more: Readonly<Record<string, number>> = {}): Record<string, string> {
  const all = Object.entries({ root: 0, 'www-data': 33, nobody: 65_534, ...more });
  const homeOf = (name: string): string => (name === 'root' ? '/root' : `/home/${name}`);
  return {
    '/etc/passwd': all.map(([name, id]) => `${name}:x:${id}:${id}:${name}:${homeOf(name)}:/bin/sh\n`).join(''),
    '/etc/group': all.map(([name, id]) => `${name}:x:${id}:\n`).join(''),
  };
}
