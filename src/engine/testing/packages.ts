import { PACKAGE_SOURCE } from '../os/node/given-files.ts';

/** The commands that install packages of another minor version on a node. They have no single quotes. */
export function installing(minor: string, ...names: string[]): string {
  const packages = names.map((name) => `${name}="${minor}.*"`).join(' ');
  return `sed -i "s/v1.[0-9]*/v${minor}/" ${PACKAGE_SOURCE}; apt-get update; apt-get install -y --allow-change-held-packages --allow-downgrades ${packages}`;
}
