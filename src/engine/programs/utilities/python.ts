/** @translate notes */
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Io } from '../../os/shell/world.ts';
import { jsonTool } from './json-tool.ts';

const ONLY = 'Python runs only "python3 -m json.tool" in this terminal';

/** The Python of the laptop and the nodes, which has no interpreter. */
export function python(argv: readonly string[], io: Io): number {
  const words = argv.slice(1).join(' ');
  if (/^-m ?json\.tool( |$)/.test(words)) return jsonTool(argv, io);
  if (/^(-V|--version)$/.test(words)) return print(io, ['Python 3.11.2 (a model of it, with only json.tool)']);
  io.err(`${OWN_PREFIX}${ONLY}, and not "${words.split('\n')[0]?.slice(0, 40)}". ${alternativeTo(words)}`);
  return 127;
}

function alternativeTo(words: string): string {
  if (/\b(http\.server|SimpleHTTPServer)\b/.test(words))
    return 'For a web server, use kubectl run web --image=nginx and kubectl port-forward.';
  if (/^-m (pip|venv)\b/.test(words)) return 'Nothing can be installed, so skip this step.';
  return 'Use jq for JSON, yq for YAML, base64 to decode, and openssl rand for random text.';
}
