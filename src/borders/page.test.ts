// @module-tag slow

/** Which way the page's imports may point: see ARCHITECTURE.md. */

import { posix } from 'node:path';
import { describe, expect, it } from 'vitest';
import { LESSONS_IN_WORKER } from './test-engine-rules.ts';
import {
  folderCircle,
  type Import,
  isAmong,
  isForTests,
  isIn,
  isOfPage,
  readSource,
  sourceFiles,
  wrongImports,
} from './test-imports.ts';

describe('imports of the page', () => {
  it('point one way', () => {
    const files = sourceFiles().filter((file) => isOfPage(file));
    expect(files.flatMap((file) => wrongImports(whyWrong, file))).toEqual([]);
  });

  it.each([
    ['ui/features/terminal.tsx', "import { createCluster } from '../../engine';", 'engine'],
    ['ui/features/terminal.tsx', "export { createCluster } from '../../engine/index.ts';", 'engine'],
    ['ui/features/runs/runs.ts', "import { TEXT } from '../../pages/full/text.ts';", 'features may not import pages'],
    ['ui/lessons/teach/Poll.tsx', "const page = import('../../pages/full/App.tsx');", 'lessons may not import pages'],
    [
      'ui/features/drill/store.ts',
      "import { next } from '../../lessons/player/runner.ts';",
      'features may not import lessons',
    ],
    ['ui/features/drill/store.ts', "import type { Stop } from '../../../lessons/format/lesson.ts';", 'stand on top'],
    ['labs/read-settings.ts', "import { readLesson } from '../lessons/read/read.ts';", 'stand on top'],
    ['client/stepper.ts', "import type { Stop } from '../lessons/format/lesson.ts';", 'stand on top'],
    [
      'ui/stage/Diagram.tsx',
      "import { runAction } from '../features/actions/actions.ts';",
      'stage may not import features',
    ],
    ['ui/session/story.ts', "import type { Told } from '../stage/telling.ts';", 'session may not import stage'],
    ['ui/kit/Button.tsx', "import { useSession } from '../session/context.ts';", 'kit may not import session'],
    ['ui/kit/Button.tsx', "import styles from '../stage/Part.module.css';", 'kit may not import stage'],
    ['ui/session/mirror.ts', "import { EMPTY_FRAME } from '../testing/fixture.ts';", 'session may not import testing'],
    ['ui/pages/full/App.tsx', "import { help } from '../../helpers/help.ts';", 'no layer'],
    ['ui/features/health/Status.tsx', "import { Part } from '../../stage/Part.tsx';", 'only for its Diagram'],
    ['scene/pods.ts', "import { select } from '../ui/session/view.ts';", 'a scene imports only'],
    ['replay/mirror/mirror.ts', "import { stepper } from '../stepper.ts';", 'the mirror knows only'],
    ['ui/session/story.ts', "import { mark } from '../../lessons/mark/tasks.ts';", 'marked in the worker'],
    ['scene/pods.ts', "import { useMemo } from 'react';", 'a scene imports only'],
    ['ui/session/mirror.ts', "const host = import('../../worker/host');", 'worker/host'],
    ['ui/features/terminal.tsx', "import type { Frame } from '../../engine';", 'engine'],
    ['ui/features/terminal.tsx', "import { commandLineOf } from '../../engine/inputs/acts/acts.ts';", 'engine'],
    ['scene/pods.ts', "type Kubelet = import('../engine/components/kubelet/state.ts').KubeletState;", 'a scene'],
  ])('a wrong import in %s is seen: %s', (file, source, reason) => {
    const found = wrongImports(whyWrong, file, source);
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(reason);
  });

  it.each([
    ['ui/features/terminal.tsx', "import { connect } from '../../client/client';"],
    ['main.tsx', "import './ui/kit/styles/base.css';"],
    ['ui/features/terminal.tsx', "import { podState } from '../../model/pods/pod-status.ts';"],
    ['ui/pages/class/StudentPage.tsx', "const page = import('../full/App.tsx');"],
    ['ui/stage/Diagram.tsx', "import { useSession } from '../session/context.ts';"],
    ['scene/pods.ts', "import { podState } from '../model/pods/pod-status.ts';"],
  ])('a right import in %s is let through: %s', (file, source) => {
    expect(wrongImports(whyWrong, file, source)).toEqual([]);
  });
});

describe('the folders of the page', () => {
  it('never import each other in a circle', () => {
    const files = sourceFiles().filter((file) => file.startsWith('ui/') && !isForTests(file));
    expect(circleOfPage(files.map((file) => [file, readSource(file)]))).toEqual([]);
  });

  it('a circle is seen even if no two files are part of one, and through types and late imports', () => {
    const circle = circleOfPage([
      ['ui/features/editor/Editor.tsx', "import type { Run } from '../runs/read.ts';"],
      ['ui/features/runs/runs.ts', "import { play } from '../lesson/runner.ts';"],
      ['ui/features/lesson/store.ts', "const files = import('../editor/files.ts');"],
    ]);
    expect(circle).toEqual(['editor', 'runs', 'lesson', 'editor'].map((name) => `ui/features/${name}`));
  });

  it('so is one between a folder and a folder inside it', () => {
    const circle = circleOfPage([
      ['ui/pages/full/App.tsx', "import { Dialogs } from './dialogs/Dialogs.tsx';"],
      ['ui/pages/full/dialogs/Dialogs.tsx', "import { TEXT } from '../text.ts';"],
    ]);
    expect(circle).toEqual(['ui/pages/full', 'ui/pages/full/dialogs', 'ui/pages/full']);
  });
});

/** The stage counts as one folder. */
const circleOfPage = (files: Parameters<typeof folderCircle>[0]): string[] =>
  folderCircle(files, (path) => (isIn(path, 'ui/stage') ? 'ui/stage' : posix.dirname(path)));

/** The folders of src/ui from the bottom up. Each may import itself and those before it. */
const LAYERS = ['kit', 'session', 'stage', 'features', 'lessons', 'pages', 'testing'];
const SHARED = [
  'ui',
  'scene',
  'client',
  'runs/file',
  'runs/schema',
  'replay',
  'examples',
  'loading',
  'own-app/report',
  'own-app/shared',
  'own-app/wording',
  'single-file',
  'model',
  'words',
  'lessons',
  'labs',
  'classroom',
  'languages/en',
];
const BELOW_LESSONS = ['client', 'labs', 'ui/kit', 'ui/session', 'ui/stage', 'ui/features'];

function whyWrongInUi(file: string, target: string): string | undefined {
  const [from = '', to = ''] = [file, target].map((path) => path.split('/')[1]);
  if (!LAYERS.includes(from) || !LAYERS.includes(to)) return `a folder that is no layer: use ${LAYERS.join(', ')}`;
  if (LAYERS.indexOf(from) < LAYERS.indexOf(to)) return `${from} may not import ${to}, which lies above it`;
  if (to === 'stage' && from !== to && !['ui/stage/Diagram', 'ui/stage/Flow'].includes(target))
    return 'the stage is imported only for its Diagram, or for the Flow inside it';
  return undefined;
}

function whyWrong(file: string, { specifier, target }: Import): string | undefined {
  if (isIn(file, 'scene') && specifier !== 'lucide' && !isAmong(target, 'scene', 'model', 'words', 'languages/en'))
    return 'a scene imports only the model and words';
  if (isAmong(file, 'client', 'replay') && /^react|\.tsx$/.test(specifier)) return 'the client needs no React';
  if (target === undefined) return undefined;
  if (isIn(file, 'replay/mirror') && !isAmong(target, 'replay/mirror', 'model'))
    return 'the mirror knows only the model';
  if (isIn(file, 'client') && isAmong(target, 'worker', 'figures')) return undefined;
  if (isAmong(target, ...LESSONS_IN_WORKER)) return 'lessons are played and marked in the worker';
  if (isIn(target, 'engine')) return 'the page imports nothing from the engine, not even types: use the model';
  if (isAmong(file, ...BELOW_LESSONS) && isIn(target, 'lessons')) return 'lessons stand on top';
  if (isIn(file, 'ui') && isIn(target, 'ui')) return whyWrongInUi(file, target);
  if (isAmong(target, ...SHARED)) return undefined;
  return `the page may import ${SHARED.join(', ')}, but not ${target}`;
}
