/** The instructions that change only an image's configuration. Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert.go */
import type { ImageConfig } from '../../../os/cri/built-image.ts';
import { wordsOf } from '../../../os/shell/tools/io.ts';
import { BuildError, inQuotes } from './build-error.ts';
import { execForm, type Instruction } from './dockerfile.ts';
import { pairsOf, pathsOf } from './stages.ts';

export interface Scope {
  readonly config: ImageConfig;
  readonly shell: readonly string[];
  /** This stage has had a CMD of its own. */
  readonly hasOwnCmd: boolean;
  readonly escapeCharacter: string;
  expand(text: string): string;
}

/** What changes, and how `docker history` shows that. */
type Change = readonly [to: Partial<ImageConfig>, shown: string];

const listed = (words: readonly string[]): string => `[${words.map(inQuotes).join(' ')}]`;

export const commandOf = ({ rest }: Instruction, shell: readonly string[]): string[] =>
  execForm(rest) ?? [...shell, rest];

export function configure(instruction: Instruction, scope: Scope): Change {
  const { name, rest } = instruction;
  const { config, expand } = scope;
  switch (name) {
    case 'ENV':
    case 'LABEL': {
      const pairs = pairsOf(instruction, scope.escapeCharacter).map((pair) => pair.map(expand));
      const field = name === 'ENV' ? 'env' : 'labels';
      const shown = pairs.map((pair) => pair.join('=')).join(' ');
      return [{ [field]: { ...config[field], ...Object.fromEntries(pairs) } }, shown];
    }
    case 'CMD': {
      const cmd = commandOf(instruction, scope.shell);
      return [{ cmd }, listed(cmd)];
    }
    case 'ENTRYPOINT': {
      const entrypoint = commandOf(instruction, scope.shell);
      return [{ entrypoint, cmd: scope.hasOwnCmd ? config.cmd : [] }, listed(entrypoint)];
    }
    case 'EXPOSE': {
      const ports = wordsOf(expand(rest)).flatMap(portsOf);
      return [{ exposedPorts: [...new Set([...config.exposedPorts, ...ports])] }, `[${ports.join(' ')}]`];
    }
    case 'VOLUME': {
      const volumes = pathsOf(instruction).map(expand);
      if (volumes.includes('')) throw new BuildError('VOLUME specified can not be an empty string');
      return [{ volumes: [...new Set([...config.volumes, ...volumes])] }, `[${volumes.join(' ')}]`];
    }
    case 'USER':
      return [{ user: expand(rest) }, expand(rest)];
    case 'STOPSIGNAL': {
      const stopSignal = expand(rest);
      if (!SIGNAL.test(stopSignal)) throw new BuildError(`invalid signal: ${stopSignal}`);
      return [{ stopSignal }, stopSignal];
    }
    default:
      // Kubernetes ignores a HEALTHCHECK, so only the history has it.
      return [{}, rest];
  }
}

const SIGNAL =
  /^([1-9]\d?|(SIG)?(HUP|INT|QUIT|ABRT|KILL|USR[12]|PIPE|ALRM|TERM|CONT|STOP|TSTP|WINCH|PWR|RTMIN(\+\d+)?))$/i;
const RANGE_MAX = 1_000;

/** Source: moby/buildkit frontend/dockerfile/dockerfile2llb/convert_expose.go */
function portsOf(word: string): string[] {
  const [range = '', protocol = 'tcp'] = word.replace(/^.*:/, '').toLowerCase().split('/');
  if (!/^(tcp|udp|sctp)$/.test(protocol)) throw new BuildError(`invalid proto: ${protocol}`);
  const [first = 0, last = first] = range.split('-').map(Number);
  if (!/^\d+(-\d+)?$/.test(range) || last < first || last > 65_535)
    throw new BuildError(`invalid containerPort: ${range}`);
  return Array.from({ length: Math.min(last - first + 1, RANGE_MAX) }, (_, step) => `${first + step}/${protocol}`);
}
