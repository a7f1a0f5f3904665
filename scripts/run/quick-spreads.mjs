// In Node 20, each object to which `{ ...one, more }` adds a field gets a hidden class of its own, which slows down all
// code that reads it. `{ ...null, ...one, more }` means the same, and shares its class. Later engines need no help.
import { parseSync, Visitor } from 'vite';

const IS_NEEDED = Number.parseInt(process.versions.v8, 10) < 12;

/** Every line stays where it is. */
export function withQuickSpreads(text, path) {
  if (!IS_NEEDED || !/\{\s*\.\.\./.test(text)) return text;
  const places = [];
  new Visitor({
    ObjectExpression({ properties: [first] }) {
      if (first?.type === 'SpreadElement') places.push(first.start);
    },
  }).visit(parseSync(path, text).program);
  places.sort((one, other) => one - other);
  return [0, ...places].map((start, i) => text.slice(start, places[i])).join('...null, ');
}

/**
 * For the modules that Vitest loads itself.
 * @returns {import('vite').Plugin}
 */
export const quickSpreads = () => ({
  name: 'quick-spreads',
  enforce: 'pre',
  apply: () => process.env.VITEST !== undefined,
  transform: {
    filter: { id: /\/src\/.*\.tsx?$/ },
    handler: (text, path) => ({ code: withQuickSpreads(text, path), map: null }),
  },
});

/**
 * For the package's library. The minifier removes `...null`, so this comes after it.
 * @returns {import('vite').Plugin}
 */
export const quickSpreadsInBundle = () => ({
  name: 'quick-spreads-in-bundle',
  generateBundle(_options, bundle) {
    for (const file of Object.values(bundle))
      if (file.type === 'chunk') file.code = withQuickSpreads(file.code, file.fileName);
  },
});
