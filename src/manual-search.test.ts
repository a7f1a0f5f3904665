/** The ranking of the manual's search: its rules on small sections, and readers' queries on the real manual. */
import MarkdownIt from 'markdown-it';
import { expect, it } from 'vitest';
import { manualPages, partsOf } from '../scripts/manual/contents.ts';
import { partOf } from '../scripts/manual/layout.ts';
import { manualRules } from '../scripts/manual/markdown.ts';
import { forSearch, readPage } from '../scripts/manual/sections.ts';
import { type SearchSection, searchIn } from './ui/pages/manual/ranking.ts';

it.each<[rule: string, query: string, worse: Partial<SearchSection>, better: Partial<SearchSection>]>([
  ['endings do not count', 'write policy', { text: 'policy' }, { text: 'writing policies' }],
  ['a heading beats the text', 'drain', { text: 'drain' }, { heading: 'Drain' }],
  ['a whole heading beats a part of one', 'drain', { heading: 'Drain drains nodes' }, { heading: 'Drain' }],
  ['a phrase beats its words', 'node port', { text: 'port node' }, { text: 'node port' }],
  ['a guide beats the reference', 'drain', { part: 'Reference', text: 'drain' }, { text: 'drain' }],
  ['the word beats its synonym', 'grade', { text: 'mark' }, { text: 'grade' }],
  ['the last word may be unfinished', 'node sched', { text: 'node' }, { text: 'node scheduler' }],
  ['a word may be misspelt', 'kubelt node', { text: 'node' }, { text: 'node kubelet' }],
])('%s', (_rule, query, ...both) => {
  const sections = both.map((one, i) => ({ address: `${i}`, part: '', title: '', heading: '', text: '', ...one }));
  expect(searchIn(sections)(query).map(({ section }) => section.address)).toEqual(['1', '0']);
});

/** Each query with the addresses that answer it. A star stands for any section of the page. */
const QUERIES: readonly (readonly [query: string, ...wanted: string[]])[] = [
  ['getting started', 'index.html', 'index.html#where-to-begin', 'learners/index.html'],
  ['keyboard shortcuts', 'learners/using.html'],
  ['save my progress', 'learners/saved-runs.html', 'index.html#troubleshooting'],
  ['CKA exam practice', 'teachers/curricula.html', 'learners/index.html#what-to-learn-next'],
  ['create a quiz', 'teachers/lesson-format.html#questions', 'teachers/lessons.html'],
  ['grade homework', 'teachers/homework.html*'],
  ['moodle', 'teachers/homework.html#scorm'],
  ['write a lesson', 'teachers/lessons.html'],
  ['embed in my blog', 'authors/embedding.html', 'authors/index.html'],
  ['docusaurus plugin', 'authors/publishing.html#docusaurus'],
  ['export svg', 'authors/export.html*'],
  ['dark theme figure', 'authors/writing-figures.html#look'],
  ['import helm chart', 'engineers/import.html', 'engineers/helm.html*'],
  ['node failure', 'engineers/drill.html', 'engineers/index.html', 'learners/using.html#breaking-the-cluster'],
  ['run the drill in CI', 'engineers/drill.html#on-pull-requests'],
  ['connect real kubectl', 'engineers/your-own-tools.html'],
  ['limitations', 'engineers/fidelity.html', 'engineers/fidelity.html#ten-differences-that-you-are-likely-to-meet'],
  ['run the tests', 'contributors/index.html', 'contributing.html#commands'],
  ['add a new resource kind', 'contributors/extending.html#adding-a-kind'],
  ['architecture', 'architecture.html'],
  ['how to install', 'index.html#installing-orrery'],
  ['share a link to my cluster', 'learners/saved-runs.html'],
  ['etcd backup', 'learners/administration.html#backing-up-and-restoring-etcd'],
  ['ImagePullBackOff', 'index.html#troubleshooting', 'engineers/images.html*'],
  ['speaker notes', 'teachers/teaching.html'],
  ['print handouts', 'teachers/teaching.html#handouts'],
  ['students cheating', 'teachers/homework.html#how-the-work-is-marked'],
  ['students follow my screen', 'teachers/classroom.html'],
  ['mkdocs', 'authors/publishing.html#mkdocs'],
  ['make a gif', 'authors/export.html'],
  ['add captions to a figure', 'authors/writing-figures.html#captions'],
  ['content security policy', 'authors/embedding.html#content-security-policy'],
  ['private registry image', 'engineers/images.html*'],
  ['architecture diagram of my app', 'engineers/diagram.html'],
  ['ingress nginx', 'engineers/gateways.html#ingress', 'engineers/gateways.html'],
  ['load testing', 'engineers/network.html#overloading-an-app', 'engineers/network.html'],
  ['kustomize overlays', 'engineers/import.html*'],
  ['translate to french', 'contributors/translations.html*'],
  ['release to npm', 'contributors/publishing.html#releasing', 'contributors/publishing.html'],
  ['commit message style', 'contributing.html#commits'],
];

it('most queries of readers have their answer first, and nearly all among the first three', () => {
  const md = new MarkdownIt({ html: true }).use(manualRules);
  const pages = manualPages();
  const parts = partsOf(pages);
  const search = searchIn(
    pages.flatMap((page) => forSearch(page, partOf(page, parts), readPage(md.render(page.text)).sections)),
  );
  const missedAmong = (count: number): string[] =>
    QUERIES.filter(
      ([query, ...wanted]) =>
        !search(query)
          .slice(0, count)
          .some(
            ({ section: { address } }) => wanted.includes(address) || wanted.includes(address.replace(/#.*|$/, '*')),
          ),
    ).map(([query]) => query);
  // The limits leave room for the manual's text to change.
  expect(missedAmong(1).length, `${missedAmong(1)}`).toBeLessThanOrEqual(12);
  expect(missedAmong(3).length, `${missedAmong(3)}`).toBeLessThanOrEqual(6);
});
