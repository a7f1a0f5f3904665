// @module-tag slow

/** Which way the imports of everything below the page may point: see ARCHITECTURE.md. */

import { describe, expect, it } from 'vitest';
import { PARTS } from '../engine/parts.ts';
import { whyWrong } from './test-engine-rules.ts';
import {
  circleIn,
  folderCircle,
  isForTests,
  isIn,
  isOfPage,
  readSource,
  sourceFiles,
  targetsOf,
  withoutEnding,
  wrongImports,
} from './test-imports.ts';

describe('imports below the page', () => {
  it('point one way', () => {
    const files = sourceFiles().filter((file) => !isOfPage(file));
    expect(files.flatMap((file) => wrongImports(whyWrong, file))).toEqual([]);
  });

  it.each([
    ['own-app/report/json.ts', "import { play } from '../play/play.ts';", 'meet only in the model'],
    ['own-app/report/json.ts', "import { createCluster } from '../../engine/cluster.ts';", 'a report knows only'],
    ['own-app/shared/pod-excess.ts', "import { play } from '../play/play.ts';", 'only the model'],
    ['own-app/play/play.ts', "import { say } from '../../words/index.ts';", 'sentences'],
    ['worker/host.ts', "import { play } from '../own-app/play/play.ts';", 'may import only'],
    ['own-app/play/copy.ts', "import type { Player } from '../../worker/playback/player.ts';", 'may import only'],
    ['runs/steps/watch.ts', "import type { Stop } from '../../lessons/format/lesson.ts';", 'may import only'],
    ['worker/host.ts', "import { view } from '../ui/session/view';", 'may import only'],
    ['worker/host.ts', "import { etcd } from '../engine/components/etcd/step';", 'engine/cluster'],
    ['worker/host.ts', "import { createCluster } from '../engine/index';", 'engine/cluster'],
    ['worker/host.ts', "import { createStore } from 'zustand';", 'zustand'],
    ['engine/kernel/queue.ts', "import { post } from '../../worker/protocol';", 'engine'],
    ['engine/kernel/queue.ts', "import { inflate } from 'fflate';", 'fflate'],
    ['engine/components/kubelet/step.ts', "import { load } from 'js-yaml';", 'js-yaml'],
    ['engine/components/kubelet/step.ts', "import { start } from '../runtime/step.ts';", 'components'],
    ['engine/components/kubelet/step.ts', "type Start = import('../runtime/state').Start;", 'components'],
    ['engine/components/kubelet/step.ts', "import '../../cluster';", 'above'],
    ['engine/scheduling/cache.ts', "import type { Queue } from '../components/scheduler/queue';", 'above'],
    ['engine/components/apiserver/step.ts', "import { txn } from '../etcd/messages';", 'components'],
    ['engine/api/client/informer.ts', "import type { Put } from '../../components/etcd/state';", 'above'],
    ['engine/kernel/queue.ts', "import type { Pod } from '../api/object';", 'Kubernetes'],
    ['engine/os/network/routes.ts', "import { step } from '../../components/kube-proxy/step';", 'above'],
    ['engine/components/runtime/exec.ts', "import type { Laptop } from '../../programs/laptop/state';", 'above'],
    ['engine/inputs/event-loop.ts', "const why = import('../observe/why.ts');", 'above'],
    ['engine/observe/why.ts', "import { help } from '../helpers/help.ts';", 'no floor'],
    ['engine/observe/health.ts', "import { say } from '../../words';", 'itself'],
    ['engine/observe/health.ts', "import { frame } from '../sentences';", 'facts'],
    ['worker/host.ts', "import { say } from '../words/index.ts';", 'sentences'],
    ['words/steps.ts', "import type { Message } from '../../engine/kernel/types.ts';", 'words'],
    ['engine/api/lists.ts', "import { informer } from './client/informer';", 'api'],
    ['engine/api/lists.ts', "import { KINDS } from './kinds';", 'no kind'],
    ['engine/api/kinds/job.ts', "import { reconcile } from '../../components/controllers/job/reconcile';", 'above'],
    ['engine/api/kinds/job.ts', "import type { Call } from '../client/messages';", 'functions on objects'],
    ['model/protocol/frame.ts', "import type { Message } from '../../engine/kernel/types.ts';", 'model'],
    ['model/protocol/query.ts', "import type { ToWorker } from '../../worker/protocol.ts';", 'model'],
    ['model/pods/pod-status.ts', "import { TEXT } from '../../ui/stage/text.ts';", 'model'],
    ['model/protocol/frame.ts', "import { say } from '../../words/index.ts';", 'model'],
    ['model/protocol/source.ts', "import { createStore } from 'zustand';", 'model'],
    ['engine/kernel/queue.ts', "import type { Pod } from '../../model/api/generated/types.ts';", 'Kubernetes'],
    ['engine/api/kinds/job.ts', "import { meaningOf } from '../../observe/message-types/index.ts';", 'above'],
    ['engine/api/lists.ts', "import { why } from '../observe/why.ts';", 'api'],
    ['engine/components/kubelet/step.ts', "import { why } from '../../observe/why.ts';", 'above'],
    ['lessons/course/course.ts', "import type { Fault } from '../../engine/cluster.ts';", 'in the worker'],
    ['lessons/read/read.ts', "import { readYaml } from '../../engine/api/read-yaml.ts';", 'in the worker'],
    ['lessons/read/read.ts', "import { post } from '../../worker/host.ts';", 'lessons'],
  ])('a wrong import in %s is seen: %s', (file, source, reason) => {
    const found = wrongImports(whyWrong, file, source);
    expect(found).toHaveLength(1);
    expect(found[0]).toContain(reason);
  });

  it.each([
    ['worker/host.ts', "import { createCluster } from '../engine/cluster.ts';"],
    ['engine/cluster.ts', "import { step } from './components/etcd/step';"],
    ['engine/components/apiserver/step.ts', "import type { Txn } from '../etcd/messages';"],
    ['engine/api/yaml.ts', "import { load } from 'js-yaml';"],
    [
      'engine/components/kubelet/sync-pod.ts',
      "import { produce } from 'immer'; import { key } from '../../api/object';",
    ],
    ['engine/components/controllers/job/reconcile.ts', "import { owned } from '../owners';"],
    ['engine/components/controllers/job/reconcile.ts', "import { KINDS } from '../../../api/kinds';"],
    ['engine/api/kinds/job.ts', "import { fill } from '../share';"],
    ['model/protocol/frame.ts', "import type { Fact } from '../../words/facts.ts';"],
    ['engine/kernel/types.ts', "import { hostOf } from '../../model/machines/address.ts';"],
  ])('a right import in %s is let through: %s', (file, source) => {
    expect(wrongImports(whyWrong, file, source)).toEqual([]);
  });
});

describe('a part of the engine', () => {
  it('is looked up only by code that may import the file that declares it', () => {
    const files = sourceFiles().filter((file) => file.startsWith('engine/') && !isForTests(file));
    const found = (pattern: RegExp): (readonly [name: string, file: string])[] =>
      files.flatMap((file) => [...readSource(file).matchAll(pattern)].map(([, name = '']) => [name, file] as const));
    const declared = new Map(found(/(?<=interface Parts \{\n(?: {4}.*\n)*) {4}'?([a-z\d-]+)'?: /g));
    const lookups = found(/\bpart\('([a-z\d-]+)'\)/g).filter(
      ([name, file]) => declared.has(name) && !isIn(file, 'engine/parts'),
    );
    expect([...declared.keys()].sort()).toEqual(Object.keys(PARTS).sort());
    expect(lookups.length).toBeGreaterThan(declared.size);
    const wrong = lookups.filter(([name, file]) => {
      const target = withoutEnding(declared.get(name) ?? 'undeclared');
      return whyWrong(file, { specifier: name, target, isType: false }) !== undefined;
    });
    expect(wrong).toEqual([]);
  });
});

describe('files of the model, the engine and the worker', () => {
  it('build on each other, and never in a circle', () => {
    const files = sourceFiles().filter(
      (file) =>
        /^(model|engine|runs|worker|own-app|lessons\/(mark|play|prove|review|grade|draft))\//.test(file) &&
        !isForTests(file),
    );
    const uses = new Map(files.map((file) => [withoutEnding(file), targetsOf(file, readSource(file))]));
    expect(circleIn(uses)).toEqual([]);
  });

  it.each(['model', 'runs', 'lessons'])('the folders of %s never import each other in a circle', (area) => {
    const files = sourceFiles().filter((file) => isIn(file, area) && !isForTests(file));
    const sources = files.map((file) => [file, readSource(file)] as const);
    expect(folderCircle(sources, (path) => path.split('/', 2).join('/'))).toEqual([]);
  });

  it('a circle is seen, and named', () => {
    const uses = { a: ['b', 'd'], b: ['c'], c: ['b'], d: [] };
    expect(circleIn(new Map(Object.entries(uses)))).toEqual(['b', 'c', 'b']);
  });
});
