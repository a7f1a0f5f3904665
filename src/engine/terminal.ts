import { completions } from './programs/kubectl/complete.ts';
import { kubectl } from './programs/kubectl/index.ts';
import { adminConfig, SERVER } from './programs/laptop/credentials.ts';
import { examples } from './programs/laptop/examples/index.ts';
import { HOME, laptopFiles } from './programs/laptop/files.ts';
import { laptopWith } from './programs/laptop/index.ts';
import { addLaptop } from './programs/laptop/part.ts';
import type { Programs } from './programs/laptop/program.ts';
import { PROGRAMS } from './programs/laptop/programs/index.ts';
import { nodeTool } from './programs/laptop/programs/ssh.ts';
import { type Laptop, newLaptop } from './programs/laptop/state.ts';
import { filesSeenAt, runErrand, TOOLS } from './programs/node-tools/index.ts';
import { install } from './programs/shell/file-system.ts';

const programs: Programs = {
  kubectl: Object.assign(kubectl, { interrupted: 1 }),
  ...PROGRAMS,
  ...Object.fromEntries(Object.keys(TOOLS).map((name) => [name, nodeTool])),
};

/** Puts the terminal into the engine: until then nobody can type. */
export function loadTerminal(): void {
  addLaptop({
    ...laptopWith(programs),
    create,
    runErrand,
    complete: (laptop, terminal, line, site) =>
      completions({ laptop, terminal, list: site.list, files: filesSeenAt(laptop, terminal, site), programs }, line),
  });
}

/** With what `kind create cluster` leaves on the user's computer. */
function create(): Laptop {
  const laptop = newLaptop();
  const files = laptopFiles(laptop);
  install(files, { [`${HOME}/.kube/config`]: adminConfig(SERVER, 'kind-kind') });
  for (const [path, text] of examples()) install(files, { [`${HOME}/examples/${path}`]: text });
  return laptop;
}
