import { resolve } from 'node:path';
import { type Plugin, runnerImport } from 'vite';
import { CLUSTER } from '../../src/lessons/course/architecture.ts';
import { COURSE, type LessonGroup } from '../../src/lessons/course/course.ts';
import { LESSON_SCHEMA, schemaJson } from '../../src/lessons/read/schema/lesson.ts';
import type { PageData } from '../../src/ui/pages/learn/catalogue.ts';
import { lessonAt } from '../texts/lesson-files.ts';

const HOME = 'learn/index.html';
const STATIC = resolve(import.meta.dirname, '../../src/ui/pages/learn/static.tsx');
const PAGE = /^\/learn\/([\w-]+)\.html/;

/** Makes a page of learn/index.html for each lesson of the course, with its text in the HTML, and the schema beside them. */
export function learnPages(): Plugin {
  return {
    name: 'learn-pages',
    enforce: 'post',
    configureServer({ middlewares }) {
      middlewares.use((request, _, next) => {
        request.url = request.url?.replace(PAGE, `/${HOME}`);
        next();
      });
    },
    async transformIndexHtml(html, { server, path, originalUrl = '' }) {
      if (server === undefined || path !== `/${HOME}`) return html;
      const pages = await pagesOf(html);
      return pages.get(PAGE.exec(originalUrl)?.[1] ?? '') ?? pages.get('index');
    },
    async generateBundle(_, bundle) {
      const home = bundle[HOME];
      if (home?.type !== 'asset') return;
      for (const [id, source] of await pagesOf(String(home.source))) {
        if (id === 'index') home.source = source;
        else this.emitFile({ type: 'asset', fileName: `learn/${id}.html`, source });
      }
      this.emitFile({ type: 'asset', fileName: 'learn/lesson.schema.json', source: schemaJson(LESSON_SCHEMA) });
    },
  };
}

async function pagesOf(template: string): Promise<Map<string, string>> {
  const { module } = await runnerImport<typeof import('../../src/ui/pages/learn/static.tsx')>(STATIC, {
    configFile: false,
    logLevel: 'warn',
    oxc: { jsx: { development: false } },
  });
  const lessons = (Object.keys(COURSE) as LessonGroup[]).flatMap((shelf) =>
    COURSE[shelf].map((id) => ({ id, shelf, lesson: lessonAt(`src/lessons/course/${shelf}/${id}.yaml`) })),
  );
  const catalogue = lessons.map(
    ({ id, shelf, lesson: { title, tagline, description, minutes, parts, topic, difficulty, domains } }) => ({
      id,
      shelf,
      title,
      tagline,
      description,
      minutes,
      parts,
      topic,
      difficulty,
      domains,
    }),
  );
  const pageOf = (data: PageData): [string, string] => {
    const { head, body } = module.staticPage(data);
    const phrases = data.id === undefined ? 'index' : `index ${data.id}`;
    const script = `<script type="application/json" id="page-data">${JSON.stringify(data).replaceAll('<', '\\u003c')}</script>`;
    return [
      data.id ?? (data.isArchitecture ? 'architecture' : 'index'),
      template
        .replace(/<title>.*<\/title>/, () => `${head}<meta name="orrery-lessons" content="${phrases}">`)
        .replace('<div id="root"></div>', () => `<div id="root">${body}</div>${script}`),
    ];
  };
  const withCommands = catalogue.map((listing, i) => ({ ...listing, commands: lessons[i]?.lesson.commands }));
  return new Map([
    pageOf({ catalogue: withCommands }),
    pageOf({ catalogue: [], isArchitecture: true, cluster: CLUSTER }),
    ...lessons.map(({ id, lesson }) => pageOf({ catalogue, id, lesson })),
  ]);
}
