/** Says after a build what the model has made of a Go or Python app, by starting it once in a container that nobody sees. */
import { shortName } from '../../../../model/apps/named-images.ts';
import { fromBinary } from '../../../components/runtime/software/hello-apps/go-files.ts';
import type { BuiltImage } from '../../../os/cri/built-image.ts';
import { IMAGES_CONFIG_MAP } from '../../../os/cri/image-description.ts';
import { OWN_PREFIX, sentenceOf } from '../../../os/shell/assumptions.ts';
import { openContainer } from './container.ts';
import { runCommand } from './run.ts';

/** @translate notes */
const FILL_IN = 'to say what this app does, fill in this description and apply it with kubectl:';

export function notesOnApp(image: BuiltImage, name: string | undefined, now: number): string[] {
  const { entrypoint, cmd, env, workingDir, exposedPorts } = image.config;
  const argv = [...entrypoint, ...cmd];
  const hasApp = image.layers.some(({ files }) =>
    Object.entries(files).some(([path, { text = '' }]) => /\.(py|go)$/.test(path) || fromBinary(text)),
  );
  if (!hasApp || argv.length === 0 || image.base?.includes('/node')) return [];
  const container = openContainer(image, now, { env, cwd: workingDir });
  const { assumptions } = runCommand(container, { argv, env, cwd: workingDir || '/', isMain: true }, now);
  const read = assumptions.findLast(({ unknown }) => /^(running (Go|Python)$|line \d+ of )/.test(unknown));
  if (read === undefined) return [];
  const note = OWN_PREFIX + sentenceOf(read);
  if (!read.unknown.startsWith('line')) return [note];
  return [
    note,
    OWN_PREFIX + FILL_IN,
    description(name ? shortName(name) : 'NAME', Number.parseInt(exposedPorts[0] ?? '8080', 10)),
  ];
}

const description = (image: string, port: number): string => `apiVersion: v1
kind: ConfigMap
metadata:
  name: ${IMAGES_CONFIG_MAP}
data:
  app: |
    image: ${image}
    ports: [${port}]
    routes:
      - {path: /, body: "Hello from {hostname}\\n"}`;
