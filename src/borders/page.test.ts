/** Which way the page's imports may point: see ARCHITECTURE.md. */

import { describe, expect, it } from 'vitest';
import { type Import, isIn, isOfPage, sourceFiles, wrongImports } from './test-imports.ts';

describe('imports of the page', () => {
  it('point one way', () => {
    const files = sourceFiles().filter((file) => isOfPage(file));
    expect(files.flatMap((file) => wrongImports(whyWrong, file))).toEqual([]);
  });

  it.each([
    ['ui/features/terminal.tsx', "import { createCluster } from '../../engine';", 'engine'],
    ['ui/features/terminal.tsx', "export { createCluster } from '../../engine/index.ts';", 'engine'],
    ['ui/features/acts/runs.ts', "import { TEXT } from '../../pages/full/text.ts';", 'arranges'],
    ['ui/session/mirror.ts', "const host = import('../../worker/host');", 'worker/host'],
    ['ui/features/terminal.tsx', "import type { Frame } from '../../engine';", 'engine'],
    ['ui/features/terminal.tsx', "import { commandLineOf } from '../../engine/inputs/acts/acts.ts';", 'engine'],
    ['scene/pods.ts', "type Kubelet = import('../engine/components/kubelet/state.ts').KubeletState;", 'engine'],
  ])('a wrong import in %s is seen: %s', (file, source, reason) => {
    const found = wrongImports(whyWrong, file, source);
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(reason);
  });

  it.each([
    ['ui/features/terminal.tsx', "import { connect } from '../../worker/client';"],
    ['main.tsx', "import './ui/styles/base.css';"],
    ['ui/features/terminal.tsx', "import { podState } from '../../model/pod-status.ts';"],
  ])('a right import in %s is let through: %s', (file, source) => {
    expect(wrongImports(whyWrong, file, source)).toEqual([]);
  });
});

const SHARED = ['ui', 'scene', 'model', 'words', 'lessons', 'classroom', 'languages/en'];
const OF_WORKER = ['worker/client', 'worker/protocol', 'worker/run-file', 'worker/payload'];

function whyWrong(file: string, { target }: Import): string | undefined {
  if (target === undefined) return undefined;
  if (isIn(target, 'engine')) return 'the page imports nothing from the engine, not even types: use the model';
  // A student's page has the whole page inside it.
  if (isIn(target, 'ui/pages/full') && /^ui\/(?!pages\/|features\/teach\/StudentPage)/.test(file))
    return 'parts do not know the page that arranges them';
  if (SHARED.some((area) => isIn(target, area)) || OF_WORKER.includes(target)) return undefined;
  return `the page may import ${[...SHARED, ...OF_WORKER].join(', ')}, but not ${target}`;
}
