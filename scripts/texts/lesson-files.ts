import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';
import { COURSE } from '../../src/lessons/course/course.ts';
import type { Lesson } from '../../src/lessons/format/lesson.ts';
import { readLesson } from '../../src/lessons/read/read.ts';

const EXAMPLES = 'src/examples';

/** Tests and the build ask for each lesson many times. */
const known = new Map<string, { readonly source: string; readonly lesson: Lesson }>();

/** The manifests that a lesson may apply by name. */
export function exampleFiles(): Record<string, string> {
  const names = readdirSync(EXAMPLES).filter((name) => name.endsWith('.yaml'));
  const examples = Object.fromEntries(names.map((name) => [name, readFileSync(`${EXAMPLES}/${name}`, 'utf8')]));
  examples['metrics-server.yaml'] = readFileSync('src/model/install-files/metrics-server.yaml', 'utf8');
  return examples;
}

/** Reads a lesson file; throws with its mistakes. */
export function lessonAt(path: string): Lesson {
  const examples = exampleFiles();
  const text = readFileSync(path, 'utf8');
  const source = JSON.stringify([text, examples]);
  const before = known.get(path);
  if (before?.source === source) return structuredClone(before.lesson);
  const read = readLesson(text, examples);
  if ('mistakes' in read) throw new Error(read.mistakes.map(({ message }) => `${path}: ${message}`).join('\n'));
  known.set(path, { source, lesson: read.lesson });
  return structuredClone(read.lesson);
}

/** Paths of all lessons that come with Orrery. */
export const lessonPaths = (): string[] =>
  readdirSync('src/lessons/course', { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => `src/lessons/course/${name.replaceAll('\\', '/')}`)
    .sort();

const titles = (): object[] =>
  Object.entries(COURSE).flatMap(([shelf, ids]) =>
    ids.map((id) => {
      const { title, tagline } = lessonAt(`src/lessons/course/${shelf}/${id}.yaml`);
      return { id, title, tagline };
    }),
  );

/**
 * `import lesson from './x.yaml?lesson'`: read and checked by the build, so that a page needs no reader for it.
 * `import titles from './course.ts?titles'` lists the lessons of Learn.
 */
export function lessonFiles(): Plugin {
  return {
    name: 'lesson-files',
    load: {
      filter: { id: /\.yaml\?lesson$|course\.ts\?titles$/ },
      handler(id) {
        if (id.endsWith('?titles')) return `export default ${JSON.stringify(titles())};`;
        const path = id.replace(/\?lesson$/, '');
        this.addWatchFile(path);
        return `export default ${JSON.stringify(lessonAt(path))};`;
      },
    },
  };
}
