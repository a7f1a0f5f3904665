/** Turns the words of the manual and of a query into the terms that the search compares. */

/** People ask in whole questions. */
const FILLERS = new Set(
  `a about an and are as at be by can could do does for from getting how i in into is it me my of on or s should that
  the there this to want what when where which why will with you your`.split(/\s+/),
);

export const WORD = /[\p{L}\p{N}]+/gu;

/** Removes English endings, so that "writes", "writing" and "write" are one term. A stem need not be a word. */
export const stemOf = (word: string): string =>
  word
    .toLowerCase()
    .replace(/(?<=\w{2})ie[sd]$/, 'y')
    .replace(/(?<=\w{2}[^su])s$/, '')
    .replace(/(?<=\w{4})(ation|ion|ure)$|(?<=[aeiouy]\w*[^e])(?<!^emb)(ing|ed)$/, '')
    .replace(/(?<=\w{4})ate?$|(?<=\w{3})e$/, '')
    .replace(/(?<=\w{2})([^aeious])\1$/, '$1');

export const termsOf = (text: string): string[] =>
  (text.toLowerCase().match(WORD) ?? []).filter((word) => !FILLERS.has(word)).map(stemOf);

/** Each line has words that readers use for the same thing. */
const SYNONYMS = [
  'mark grade score',
  'homework assignment coursework',
  'question quiz',
  'present slide slideshow projector',
  'student pupil',
  'class classroom',
  'rewind undo',
  'share send',
  'embed iframe',
  'export screenshot',
  'picture image',
  'begin start beginner tutorial quickstart',
  'install setup',
  'publish host',
  'site website blog',
  'docs documentation',
  'app application',
  'repository repo',
  'ci workflow pipeline',
  'fault chaos',
  'fail break die',
  'problem bug issue',
  'difference limitation unsupported',
  'true accurate realistic fidelity',
  'performance speed slow fast',
  'language translate',
  'practise practice exercise',
  'theme mode',
  'colour color',
  'licence license',
  'kubernetes k8s',
  'term glossary',
  'autoscaler autoscaling hpa horizontalpodautoscaler',
  'disruption pdb poddisruptionbudget',
  'volume storage pv pvc persistentvolume persistentvolumeclaim',
].map(termsOf);

export const synonymsOf = (term: string): string[] =>
  SYNONYMS.flatMap((line) => (line.includes(term) ? line.filter((other) => other !== term) : []));
