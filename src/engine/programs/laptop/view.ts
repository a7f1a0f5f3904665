import type { LaptopView } from '../../../model/cluster.ts';
import { examples } from './examples/index.ts';
import { HOME } from './files.ts';
import { publishedPorts } from './ports.ts';
import type { Laptop } from './state.ts';

export function viewLaptop({ files, processes, notes }: Laptop): LaptopView {
  const paths = [...files.entries()]
    .filter(([path, { text }]) => path.startsWith(`${HOME}/`) && text !== undefined)
    .map(([path]) => path.slice(HOME.length + 1));
  const isExample = (path: string): boolean =>
    path.startsWith('examples/') && examples().has(path.slice('examples/'.length));
  const isHidden = (path: string): boolean => /(^|\/)\./.test(path);
  const ports = [...processes.values()].flatMap(({ host, ports = [] }) => (host === undefined ? ports : []));
  const forwards = [...processes.values()].flatMap(({ host, ports = [], forDisplay }) =>
    host === undefined && forDisplay ? ports.map((port) => [port, forDisplay] as const) : [],
  );
  return {
    files: paths.filter((path) => !isExample(path) && !isHidden(path)).sort(),
    ports: [...ports.filter((port) => port > 0), ...publishedPorts({ notes })],
    ...(forwards.length > 0 && { forwards: Object.fromEntries(forwards) }),
  };
}
