/** `kube-orrery/remark`, for Docusaurus and Astro. */
import { elementOf } from './element.ts';
import { isBlock, type MarkdownNode } from './markdown-node.ts';
import type declared from './types/remark.js';

const parentsOfBlocks = (node: MarkdownNode): MarkdownNode[] => [
  ...(node.children?.some(isBlock) ? [node] : []),
  ...(node.children?.flatMap(parentsOfBlocks) ?? []),
];

/** A node that becomes an element both in MDX and in plain Markdown, without raw HTML. */
const element = (hName: string, hProperties: object, hChildren: object[] = []): MarkdownNode => ({
  type: 'orreryFigure',
  children: [],
  data: { hName, hProperties, hChildren },
});

const remarkOrrery: typeof declared =
  ({ root, script, folder, cache } = {}) =>
  async (tree, { path: page }) => {
    const parents = parentsOfBlocks(tree as MarkdownNode);
    if (parents.length === 0) return;
    // The engine is large, and a site's configuration is loaded for every command.
    const { buildBlock, loadFigures } = await import('./build.ts');
    await loadFigures();
    const figureOf = ({ value = '', position }: MarkdownNode): MarkdownNode => {
      const { built } = buildBlock({
        text: `${value}\n`,
        page,
        line: (position?.start.line ?? 0) + 1,
        root,
        folder,
        cache,
      });
      const { attributes, roomStyle, words } = elementOf(built);
      const room = {
        type: 'element',
        tagName: 'div',
        properties: { style: roomStyle },
        children: [{ type: 'text', value: words }],
      };
      return { ...element('kube-orrery', attributes, [room]), position };
    };
    for (const parent of parents)
      parent.children = parent.children?.map((node) => (isBlock(node) ? figureOf(node) : node));
    if (script !== undefined) (tree as MarkdownNode).children?.push(element('script', { src: script, async: true }));
  };

export default remarkOrrery;
