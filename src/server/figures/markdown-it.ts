/** `kube-orrery/markdown-it`, for VitePress. */
import { buildBlock, loadFigures } from './build.ts';
import { escaped, htmlOf } from './element.ts';
import type declared from './types/markdown-it.js';

/** The parts of markdown-it that are used here. */
interface Token {
  readonly type: string;
  readonly info: string;
  readonly content: string;
  readonly map: readonly number[] | null;
}

interface Env {
  readonly path?: string;
  readonly realPath?: string;
  /** VitePress builds the page again when one of these files changes. */
  readonly includes?: string[];
}

type Rule = (tokens: readonly Token[], index: number, options: unknown, env: Env | undefined, self: unknown) => string;

// markdown-it cannot wait, so everything is loaded before it runs.
await loadFigures();

const isBlock = ({ type, info }: Token): boolean => type === 'fence' && /^\s*orrery(\s|$)/.test(info);

const markdownItOrrery: typeof declared = (md, { root, script, folder, cache } = {}) => {
  const rules = md.renderer.rules as { fence: Rule };
  const usual = rules.fence;
  rules.fence = (tokens, index, options, env, self) => {
    const token = tokens[index] as Token;
    if (!isBlock(token)) return usual(tokens, index, options, env, self);
    const { built, paths } = buildBlock({
      text: token.content,
      page: env?.realPath ?? env?.path,
      line: (token.map?.[0] ?? 0) + 2,
      root,
      folder,
      cache,
    });
    env?.includes?.push(...paths);
    const loads =
      script !== undefined && token === tokens.find(isBlock) ? `<script async src="${escaped(script)}"></script>` : '';
    // `v-pre` keeps Vue from taking the element for a component, and means nothing anywhere else.
    return `${htmlOf(built, ' v-pre')}${loads}\n`;
  };
};

export default markdownItOrrery;
